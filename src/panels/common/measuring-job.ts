import type { CompareServices } from '../../compare/compare.ts';
import type { CompareApi } from '../../compare/jobs/jobs.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { createJob, type SingleInputJob } from '../../workers/job.ts';

/** The minimum interval between two updates of the table, because summarising hundreds of runs is slow. */
const SUMMARY_MILLIS = 500;

/** Creates the job of a comparison or sweep, whose progress is its table so far. */
export const createComparisonOrSweepJob = <
  Input,
  Table extends { readonly done: number; readonly total: number },
>(
  measure: (input: Input, services: CompareServices, previous?: Table) => AsyncIterable<Table>,
): SingleInputJob<Input, Table, void> =>
  createJob(async (input, { previous, report, signal, startWorkers }) => {
    const workers = startWorkers<CompareApi>();
    for await (const table of measure(input, { loadProtocol, workers, signal }, previous)) {
      if (signal.aborted) return;
      report(table);
      if (table.done < table.total)
        await new Promise((resolve) => setTimeout(resolve, SUMMARY_MILLIS));
    }
  });
