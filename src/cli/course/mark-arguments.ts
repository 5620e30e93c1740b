import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { NOT_SECRET } from '../../course/homework/mark-table.ts';
import {
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
  UsageError,
} from '../command.ts';
import { addPrivateOptions, type PrivateOptions } from '../lab/private.ts';
import { parseWorkers } from '../lab/selection.ts';
import { checkOutputs } from '../output/check-outputs.ts';
import { isEarlierOutput, type Output } from '../output/earlier-output.ts';
import { identityOf, isInside, STANDARD_OUTPUT } from '../output/paths.ts';
import { parseSite, siteOfAssignment } from './feedback.ts';
import { listFiles } from './files.ts';
import { parseShard } from './shards.ts';
import { uploadOutputs } from './upload.ts';

type Options = ProtocolOption &
  PrivateOptions &
  Partial<Record<'merge' | 'replaceGrades', boolean>> &
  Partial<
    Record<'column' | 'csv' | 'results' | 'sheet' | 'upload' | 'shard' | 'site' | 'workers', string>
  >;

const listSubmissions = (input: string, paths: readonly string[], values: Options) => {
  const { csv, private: privateFiles = [], results, sheet, upload } = values;
  const inputs = [input, ...privateFiles, ...(values.protocol ?? []), ...(sheet ? [sheet] : [])];
  const outputs: readonly Output[] = [
    ...(upload === undefined ? [] : uploadOutputs(upload)),
    ...(csv === undefined ? [] : [{ path: csv, format: 'table' } as const]),
  ];
  if (results !== undefined && paths.some((path) => isInside(path, results)))
    throw new UsageError(
      `--results needs a folder without submissions, such as ${join(results, 'results')}.`,
    );
  // The folder may also hold the assignment, private checks and the output of an earlier run.
  const own = new Set(
    [...inputs.filter(existsSync), ...outputs.filter(isEarlierOutput).map(({ path }) => path)].map(
      identityOf,
    ),
  );
  const files = paths
    .flatMap(listFiles)
    .filter(({ name }) => !existsSync(name) || !own.has(identityOf(name)))
    .filter(({ name }) => results === undefined || !isInside(name, results));
  if (files.length === 0)
    throw new UsageError(`There are no files to mark in ${paths.join(', ')}.`);
  checkOutputs(outputs, [...inputs, ...files.map(({ name }) => name)]);
  return files;
};

/** Reads the arguments of `course mark`, and lists the students' files. */
export const parseMarkArguments = (args: readonly string[]) => {
  const parser = parserWithProtocols('course mark')
    .description(
      `Marks students’ files by replaying them against your copy of the assignment. ${NOT_SECRET}`,
    )
    .argument('<assignment>', 'an assignment file, or its link in quotes')
    .argument('<files...>', 'the students’ files, or folders or zip files that contain them')
    .option('--csv <file>', 'also write the table as CSV; "-" prints it instead of the table')
    .option(
      '--results <folder>',
      'store each result there, resume from it, and write a feedback page for each student',
    )
    .option(
      '--upload <folder>',
      'write feedback.zip for Moodle or Canvas there, and with --sheet, grades.csv',
    )
    .option(
      '--sheet <file>',
      'Moodle’s grading worksheet or Canvas’s exported gradebook, to fill in',
    )
    .option(
      '--column <title>',
      'the column of a Canvas gradebook (default: the assignment’s title)',
    )
    .option('--replace-grades', 'also replace grades in the sheet that differ from the new marks')
    .option(
      '--site <url>',
      'the site that the links in feedback open (default: that of the assignment’s link, or of quorate serve)',
    )
    .option('--shard <I/N>', 'mark only part I of N into --results, counting from 1')
    .option('--merge', 'mark nothing: make the table from --results, or name the missing shards')
    .option('--workers <count>', 'number of threads that grade labs (default: one per core)');
  const {
    values,
    positionals: [input = '', ...paths],
  } = parseArguments<Options>(addPrivateOptions(parser), args);
  for (const flag of ['shard', 'merge', ...(values.upload ? [] : ['site'])])
    if (flag in values && !values.results)
      throw new UsageError(`--${flag} needs --results FOLDER.`);
  for (const flag of ['results', 'upload'] as const)
    if (values[flag] === STANDARD_OUTPUT)
      throw new UsageError(`--${flag} needs a folder, not "-".`);
  if ('sheet' in values && !values.upload) throw new UsageError('--sheet needs --upload FOLDER.');
  if ('column' in values && !values.sheet) throw new UsageError('--column needs --sheet FILE.');
  if (values.replaceGrades && !values.sheet)
    throw new UsageError('--replace-grades needs --sheet FILE.');
  for (const flag of ['merge', 'csv', 'upload'])
    if (flag in values && 'shard' in values)
      throw new UsageError(
        `--shard makes no table, so leave out --${flag}. When all shards have finished, use --merge instead of --shard.`,
      );
  return {
    ...values,
    input,
    shard: values.shard === undefined ? null : parseShard(values.shard),
    site: parseSite(values.site ?? siteOfAssignment(input)),
    workers: parseWorkers(values),
    files: listSubmissions(input, paths, values),
  };
};
