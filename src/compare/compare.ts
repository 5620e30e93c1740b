import { lazy } from '../kit/protocol/lazy.ts';
import type { Pool } from '../workers/pool.ts';
import type { CompareApi, ComparisonJob } from './jobs/jobs.ts';
import { type Plan, runPlan } from './jobs/run-plan.ts';
import { validateComparison } from './runs/run-start.ts';
import { setUpColumn, storyOf } from './runs/setup.ts';
import { addRuns, noRuns } from './table/column-runs.ts';
import type { ComparedProtocol, OptionalProtocolLoader } from './table/compared-protocol.ts';
import type { ComparisonSpec, ProtocolComparison } from './table/comparison.ts';
import { summariseColumn } from './table/summarise.ts';

/** The workers and the protocol loader for a comparison or a sweep. */
export interface CompareServices extends Pool<CompareApi> {
  readonly loadProtocol: OptionalProtocolLoader;
}

/** Jobs are small so that all columns fill together. */
const SEEDS_AT_A_TIME = 5;

/** Load tests are expensive and vary little, so only the first seeds get one. */
const MOST_SATURATED = 3;

/** A job, and the column that it belongs to. */
interface Task {
  readonly column: number;
  readonly job: ComparisonJob;
}

const tasksOf = (order: ComparisonSpec): readonly Task[] => {
  const { contenders, isBrief, seeds, servers, story, workload } = order;
  const staging = { story, servers, workload };
  const tasks: Task[] = [];
  const add = (
    column: number,
    contender: ComparedProtocol,
    first: number,
    last: number,
    isSaturated: boolean,
  ) => {
    const each = Array.from({ length: last - first + 1 }, (_, place) => first + place);
    const kind = isSaturated ? 'saturation' : 'story';
    tasks.push({ column, job: { kind, staging, contender, seeds: each } });
  };
  for (let first = seeds.first; first <= seeds.last; first += SEEDS_AT_A_TIME) {
    const last = Math.min(seeds.last, first + SEEDS_AT_A_TIME - 1);
    contenders.forEach((comparedProtocol, column) => {
      add(column, comparedProtocol, first, last, false);
    });
    if (first > seeds.first || isBrief) continue;
    contenders.forEach((comparedProtocol, column) => {
      add(column, comparedProtocol, first, Math.min(seeds.last, first + MOST_SATURATED - 1), true);
    });
  }
  return tasks;
};

const planOf = async (
  order: ComparisonSpec,
  loadProtocol: OptionalProtocolLoader,
): Promise<Plan<ProtocolComparison>> => {
  const story = storyOf(order);
  const mistake = await validateComparison(order, loadProtocol);
  if (mistake !== null || story === null)
    throw new Error(mistake ?? `There is no story ${order.story}.`);
  const setups = await Promise.all(
    order.contenders.map((comparedProtocol) => setUpColumn(order, comparedProtocol, loadProtocol)),
  );
  const tasks = tasksOf(order);
  const total = tasks.reduce((sum, { job }) => sum + job.seeds.length, 0);
  let results = setups.map(() => noRuns);
  let done = 0;
  return {
    jobs: tasks.map(({ job }) => job),
    onResult: (result, index) => {
      if (result.kind !== 'runs') return;
      done += result.runs.length;
      results = results.map((runs, column) =>
        column === tasks[index]?.column ? addRuns(runs, result.runs) : runs,
      );
    },
    state: () => {
      const snapshot = results;
      // Computed on demand, because most states are used only for their progress.
      const columns = lazy(() =>
        setups.map((setup, column) =>
          summariseColumn(setup, snapshot[column] ?? noRuns, !order.isBrief),
        ),
      );
      const { sentence, takeaway, title } = story;
      return {
        order,
        title,
        sentence,
        takeaway,
        done,
        total,
        get columns() {
          return columns();
        },
      };
    },
  };
};

/**
 * Runs protocols through one story with many seeds and yields the table as it fills. The final table does not depend
 * on the workers. Leave the loop or abort the signal to cancel. Throws if the order is invalid or a worker fails.
 */
export const compare = (
  order: ComparisonSpec,
  means: CompareServices,
): AsyncGenerator<ProtocolComparison, void> =>
  runPlan(() => planOf(order, means.loadProtocol), means);
