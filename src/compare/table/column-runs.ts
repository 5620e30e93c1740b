import type { RunMeasurement, RunMeasures } from '../runs/measure.ts';
import { mergeRequestTallies, type RequestTallies } from '../runs/requests.ts';

/** The results of one column so far. Per-request data is merged on arrival, so a run adds only a small record. */
export interface ColumnRuns {
  readonly runs: readonly RunMeasures[];
  readonly problems: readonly { readonly seed: number; readonly sentence: string }[];
  readonly loadTests: readonly { readonly seed: number; readonly writesPerSecond: number }[];
  readonly writes: RequestTallies;
  readonly reads: RequestTallies;
}

/** A column before its first result. */
export const noRuns: ColumnRuns = {
  runs: [],
  problems: [],
  loadTests: [],
  writes: mergeRequestTallies([]),
  reads: mergeRequestTallies([]),
};

/** Returns the column with more results added, in order of arrival. */
export const addRuns = (column: ColumnRuns, results: readonly RunMeasurement[]): ColumnRuns => {
  const measured = results.filter((result) => result.kind === 'measured');
  return {
    runs: column.runs.concat(measured.map(({ measures }) => measures)),
    problems: column.problems.concat(
      results
        .filter((result) => result.kind === 'problem')
        .map(({ seed, sentence }) => ({ seed, sentence })),
    ),
    loadTests: column.loadTests.concat(results.filter((result) => result.kind === 'load')),
    writes: mergeRequestTallies([column.writes, ...measured.map(({ writes }) => writes)]),
    reads: mergeRequestTallies([column.reads, ...measured.map(({ reads }) => reads)]),
  };
};
