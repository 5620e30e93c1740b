import { type Pool, runTasks, stopPool } from '../../workers/pool.ts';
import type {
  BreakSearchRequest,
  DesignApi,
  DesignFind,
  DesignTask,
  Stage,
  TaskResult,
} from './messages.ts';
import { type BreakSearchBudget, DEFAULT_BUDGET, tasksOf } from './schedule.ts';

/** What a search has tried and found so far. */
export interface BreakSearchReport {
  /** At most one of each kind, the most serious first. */
  readonly finds: readonly DesignFind[];
  readonly runs: Readonly<Record<Stage, number>>;
  /** The cluster sizes in which a sample of orders showed no violation, ascending. */
  readonly sizes: readonly number[];
  /** The work in progress, or null once the search is complete. */
  readonly activity: Stage | 'shrinking' | null;
  /** The share of the tasks that is done, from 0 to 1. */
  readonly share: number;
}

interface DesignSearch extends Pool<DesignApi> {
  readonly budget?: BreakSearchBudget;
  readonly onProgress?: (report: BreakSearchReport) => void;
}

const KINDS: readonly DesignFind['kind'][] = ['unsafe', 'stalled', 'halted'];

const isUnsafe = ({ finds }: Pick<TaskResult, 'finds'>): boolean =>
  finds.some(({ kind }) => kind === 'unsafe');

/** Sums up the tasks in their order, up to the first that is unfinished or has found a violation. */
const reportOf = (
  tasks: readonly DesignTask[],
  results: ReadonlyMap<DesignTask, TaskResult>,
): BreakSearchReport => {
  const runs = { crashes: 0, stories: 0, orders: 0, random: 0 };
  const sizes = new Set<number>();
  const finds: DesignFind[] = [];
  for (const task of tasks) {
    const result = results.get(task);
    if (result === undefined) break;
    runs[task.stage] += result.runs;
    finds.push(...result.finds);
    if (isUnsafe(result)) break;
    if (task.stage === 'orders' && result.runs > 0) sizes.add(task.nodes);
  }
  const next = isUnsafe({ finds }) ? undefined : tasks.find((task) => !results.has(task));
  return {
    finds: KINDS.flatMap((kind) => finds.find((each) => each.kind === kind) ?? []),
    runs,
    sizes: [...sizes].sort((one, other) => one - other),
    activity: next?.stage ?? (finds.length > 0 ? 'shrinking' : null),
    share: results.size / tasks.length,
  };
};

/**
 * Searches for runs that break a changed algorithm, and shrinks them. Only a violation ends it early, since a design
 * that stops answering may be unsafe too. The result does not depend on the workers. If the signal aborts, it is the report so far.
 */
export const searchDesign = async (
  request: BreakSearchRequest,
  { budget = DEFAULT_BUDGET, onProgress, ...pool }: DesignSearch,
): Promise<BreakSearchReport> => {
  const tasks = [...tasksOf(request.scenario, budget)];
  const results = new Map<DesignTask, TaskResult>();
  function* needed(): Generator<DesignTask> {
    for (const task of tasks) {
      if ([...results.values()].some(isUnsafe)) return;
      yield task;
    }
  }
  try {
    onProgress?.(reportOf(tasks, results));
    await runTasks(pool, needed(), async (worker, task) => {
      results.set(task, await worker.call('tryDesign', { ...request, task }));
      onProgress?.(reportOf(tasks, results));
    });
    const report = reportOf(tasks, results);
    const finds = [...report.finds];
    await runTasks(pool, report.finds.entries(), async (worker, [index, find]) => {
      finds[index] = await worker.call('shrinkDesign', { ...request, find });
    });
    return pool.signal?.aborted ? report : { ...report, finds, activity: null };
  } finally {
    stopPool(pool);
  }
};
