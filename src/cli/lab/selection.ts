import type { Command } from 'commander';
import { privateLab } from '../../labs/file/private.ts';
import { type GradingSelection, startingGrade } from '../../labs/grading/grade.ts';
import type { Lab, PrivateChecks } from '../../labs/lab.ts';
import { closestName } from '../../story/names.ts';
import { collect, UsageError } from '../command.ts';
import { parseInteger } from '../option-values.ts';

/** The options that choose how much of a lab is graded, and on how many threads. */
export interface SelectionOptions {
  readonly only?: readonly string[];
  readonly runs?: string;
  readonly workers?: string;
}

const MAX_RUNS = 1_000_000;

/** Adds `--only`, `--runs` and `--workers` to a parser. */
export const addSelectionOptions = (parser: Command): Command =>
  parser
    .option('--only <check>', 'run only this check, by ID or title; may be repeated', collect)
    .option('--runs <count>', "number of runs to search, or 0 for none (default: the lab's)")
    .option('--workers <count>', 'number of threads (default: one per core)');

const fold = (text: string): string => text.trim().toLowerCase().replaceAll('’', "'");

const checkIdOf = (lab: Lab, name: string): string => {
  const { checks } = startingGrade(lab);
  const check =
    checks.find(({ id }) => fold(id) === fold(name)) ??
    checks.find(({ title }) => fold(title) === fold(name));
  if (check !== undefined) return check.id;
  const ids = checks.map(({ id }) => id);
  const closest = closestName(name, ids);
  const hint = closest === undefined ? '' : ` Did you mean "${closest}"?`;
  throw new UsageError(`This lab has no check "${name}".${hint} Its checks are ${ids.join(', ')}.`);
};

/** Reads `--only` and `--runs`. */
export const parseSelection = (
  lab: Lab,
  values: SelectionOptions,
  privateChecks?: PrivateChecks,
): GradingSelection => {
  const checks = [...lab.checks, ...(privateChecks ? privateLab(lab, privateChecks).checks : [])];
  const only = values.only?.map((name) => checkIdOf({ ...lab, checks }, name));
  const runs = parseInteger('runs', values.runs, [0, MAX_RUNS], lab.search.runs);
  const search = startingGrade(lab).checks.find(
    ({ id, kind }) => kind === 'search' && only?.includes(id),
  );
  if (runs === 0 && search !== undefined)
    throw new UsageError(`--only ${search.id} needs at least one run, but --runs is 0.`);
  if (values.runs !== undefined && runs > 0 && only !== undefined && search === undefined)
    throw new UsageError(
      '--runs applies to the search, which --only leaves out. Add --only search.',
    );
  return { only, runs };
};

/** Reads `--workers`, or returns null for one per core. */
export const parseWorkers = ({ workers }: SelectionOptions): number | null =>
  parseInteger('workers', workers, [1, 256], null);
