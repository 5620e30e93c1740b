import type { Command } from 'commander';
import { labNamedIn } from '../../labs/file/private.ts';
import { type Lab, LabError, type PrivateChecks } from '../../labs/lab.ts';
import type { LabSource } from '../../labs/load.ts';
import { loadSubmission } from '../../labs/submission.ts';
import { CodeError } from '../../sandbox/errors.ts';
import { collect, UsageError } from '../command.ts';
import { parseInteger } from '../option-values.ts';
import { readText } from './files.ts';

/** The options that add checks which students have not seen. */
export interface PrivateOptions {
  readonly private?: readonly string[];
  readonly seed?: string;
}

/** A lab, and where it came from. */
export interface OpenLab {
  readonly lab: Lab;
  readonly source: LabSource;
}

/** Adds `--private` and `--seed` to a parser. */
export const addPrivateOptions = (parser: Command): Command =>
  parser
    .option('--private <file>', 'also grade a lab with the checks in this file', collect)
    .option('--seed <number>', 'also search other random runs of a lab, chosen by this seed');

const labFor = (path: string, markdown: string, labs: readonly OpenLab[]): OpenLab => {
  const name = labNamedIn(markdown)?.toLowerCase();
  const [match, other] = labs.filter(
    ({ lab }) => name === undefined || [lab.id, lab.title.toLowerCase()].includes(name),
  );
  if (match !== undefined && other === undefined) return match;
  const names = labs.map(({ lab, source }) => (typeof source === 'string' ? lab.id : lab.title));
  throw new UsageError(
    `${path} must start with "# Private checks: LAB", where LAB is ${names.length > 1 ? 'one of: ' : ''}${names.join(', ')}.`,
  );
};

/** Builds the checks around the starter, so that a mistake in them is refused before anything is graded. */
const validate = async ({ lab, source }: OpenLab, privateChecks: PrivateChecks, path: string) => {
  try {
    await loadSubmission({ lab: source, source: lab.starter, privateChecks });
  } catch (error) {
    if (error instanceof LabError) throw new UsageError(`${path}: ${error.message}`);
    // A starter need not load. Grading then reports a mistake in the checks.
    if (!(error instanceof CodeError)) throw error;
  }
};

/** Reads `--private` and `--seed`, and returns the private checks of each lab that has any. */
export const parsePrivateChecks = async (
  labs: readonly OpenLab[],
  { private: paths = [], seed: seedText }: PrivateOptions,
): Promise<ReadonlyMap<Lab, PrivateChecks>> => {
  const seed = parseInteger('seed', seedText, [0, 2 ** 32 - 1], null) ?? undefined;
  if (labs.length === 0 && (seed !== undefined || paths.length > 0))
    throw new UsageError('--private and --seed apply to labs, and this assignment has none.');
  const checks = new Map<Lab, PrivateChecks>(
    seed === undefined ? [] : labs.map(({ lab }) => [lab, { seed }]),
  );
  for (const path of paths) {
    const markdown = readText(path);
    const open = labFor(path, markdown, labs);
    const earlier = checks.get(open.lab);
    if (earlier?.markdown !== undefined)
      throw new UsageError(`${path} is a second file for “${open.lab.title}”. Join the two.`);
    await validate(open, { ...earlier, markdown }, path);
    checks.set(open.lab, { ...earlier, markdown });
  }
  return checks;
};
