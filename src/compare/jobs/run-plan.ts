import { type Pool, runTasks, stopPool } from '../../workers/pool.ts';
import type { CompareApi, ComparisonJob, JobResult } from './jobs.ts';

/** A list of jobs and the state that their results accumulate in. */
export interface Plan<State> {
  readonly jobs: readonly ComparisonJob[];
  /** Receives results in any order, each with the index of its job. */
  readonly onResult: (result: JobResult, index: number) => void;
  readonly state: () => State;
}

/**
 * Runs a plan and yields its latest state whenever there are new results, ending with the final state.
 * Stops the pool when it finishes, fails or is cancelled, or when the caller leaves the loop.
 */
export async function* runPlan<State>(
  createPlan: () => Promise<Plan<State>>,
  pool: Pool<CompareApi>,
): AsyncGenerator<State, void> {
  let wake = (): void => {};
  let hasNews = false;
  let isOver = false;
  const notify = (): void => {
    hasNews = true;
    wake();
  };
  try {
    const { jobs, onResult, state } = await createPlan();
    const work = runTasks(pool, jobs.entries(), async (worker, [index, job]) => {
      onResult(await worker.call('runJob', job), index);
      notify();
    }).finally(() => {
      stopPool(pool);
      isOver = true;
      notify();
    });
    // A caller that leaves the loop never awaits it.
    work.catch(() => {});
    while (!isOver) {
      if (!hasNews) {
        await new Promise<void>((resolve) => {
          wake = resolve;
        });
      }
      hasNews = false;
      if (!isOver) yield state();
    }
    await work;
    yield state();
  } finally {
    stopPool(pool);
  }
}
