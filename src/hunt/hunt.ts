import { type Pool, runTasks, stopPool } from '../workers/pool.ts';
import { addCoverage, type Coverage, NO_COVERAGE } from './coverage.ts';
import type { Find, HuntApi, HuntRequest, ShrunkFind } from './messages.ts';
import { costOf, isCheaper } from './shrink/cost.ts';

/** The progress of a search. */
export type HuntProgress = {
  readonly runs: number;
  readonly events: number;
  readonly finds: number;
} & (
  | {
      readonly phase: 'searching';
      /** The maximum number of runs. */
      readonly seeds: number;
      /** The smallest find so far, which is the result if the user stops the search now. */
      readonly best: ShrunkFind | null;
    }
  | { readonly phase: 'shrinking'; readonly replays: number; readonly best: ShrunkFind }
);

/** The result of a search. `runs` and `events` exclude shrinking. */
export type HuntResult = {
  readonly runs: number;
  readonly events: number;
  readonly coverage: Coverage;
} & (
  | { readonly kind: 'found'; readonly found: ShrunkFind; readonly finds: number }
  | { readonly kind: 'nothing found' }
  | { readonly kind: 'cancelled' }
);

export interface HuntOptions extends HuntRequest, Pool<HuntApi> {
  /** The maximum number of runs. */
  readonly seeds: number;
  readonly onProgress?: (progress: HuntProgress) => void;
}

/** The runs per worker task. It is small, for even load and quick cancellation. */
const RUNS_AT_A_TIME = 32;

/** A task that stops at its first find wastes no runs, so it can grow. A lab's task loads a sandbox and fills a cache. */
const MOST_RUNS_AT_A_TIME = 125;

/** The number of finds to shrink. */
const MOST_FINDS = 3;

/** After the first find, the search makes as many runs again, and at least this many. */
const LEAST_RUNS_AFTER = 32;

interface Searched {
  readonly coverage: Coverage;
  readonly runs: number;
  readonly events: number;
  /** The earliest finds, in run order. */
  readonly finds: readonly Find[];
}

/** Returns how many runs are needed, given the finds so far in run order. */
const runLimit = (finds: readonly Find[], seeds: number): number => {
  const runsUntil = (index: number): number => (finds[index]?.number ?? seeds) + 1;
  const first = runsUntil(0);
  return Math.min(seeds, first + Math.max(LEAST_RUNS_AFTER, first), runsUntil(MOST_FINDS - 1));
};

const unshrunk = (find: Find): ShrunkFind => ({ ...find, replays: 0 });

/** Returns the smallest of one or more finds, and the earliest of equally small ones. */
const smallestOf = <Each extends Find>(finds: readonly Each[]): Each =>
  finds.reduce((best, each) =>
    isCheaper(costOf(each.scenario), costOf(best.scenario)) ? each : best,
  );

const search = async (options: HuntOptions, stopsAtFind = false): Promise<Searched> => {
  const { scenario, target, bounds, seeds, onProgress } = options;
  const finds: Find[] = [];
  let limit = seeds;
  let runs = 0;
  let events = 0;
  const results: (Searched & { readonly first: number })[] = [];
  function* batches() {
    const most = stopsAtFind ? MOST_RUNS_AT_A_TIME : RUNS_AT_A_TIME;
    for (let first = 0, count = 0; first < limit; first += count) {
      count = Math.min(Math.max(RUNS_AT_A_TIME, first), most, seeds - first);
      yield { scenario, target, bounds, first, count, stopsAtFind };
    }
  }
  await runTasks(options, batches(), async (worker, batch) => {
    const result = await worker.call('search', batch);
    runs += batch.count;
    events += result.events;
    results.push({ ...result, first: batch.first, runs: batch.count });
    finds.push(...result.finds);
    finds.sort((one, other) => one.number - other.number);
    limit = stopsAtFind && finds[0] ? finds[0].number + 1 : runLimit(finds, seeds);
    const best = finds.length === 0 ? null : unshrunk(smallestOf(finds));
    onProgress?.({ phase: 'searching', runs, events, seeds, finds: finds.length, best });
  });
  // Which batches started beyond the limit depends on the workers' speed, so they do not count.
  const needed = results.filter(({ first }) => first < limit);
  return {
    runs: needed.reduce((sum, each) => sum + each.runs, 0),
    events: needed.reduce((sum, each) => sum + each.events, 0),
    coverage: needed.reduce((sum, each) => addCoverage(sum, each.coverage), NO_COVERAGE),
    finds: finds.filter(({ number }) => number < limit),
  };
};

/**
 * Searches until the first run that reaches the target, and does not shrink it. The find does not depend on
 * the workers, which are left running. The coverage is complete only if there is no find.
 */
export const findFirst = async (
  options: HuntOptions,
): Promise<{ readonly find: Find | null; readonly coverage: Coverage }> => {
  const { coverage, finds } = await search(options, true);
  return { coverage, find: finds[0] ?? null };
};

const shrinkAll = async (
  options: HuntOptions,
  { runs, events, finds }: Searched,
): Promise<readonly ShrunkFind[]> => {
  const { scenario, target, bounds, onProgress } = options;
  const shrunk = finds.map(unshrunk);
  if (shrunk.length === 0 || options.signal?.aborted) return shrunk;
  const report = (): void => {
    const replays = shrunk.reduce((sum, each) => sum + each.replays, 0);
    onProgress?.({
      phase: 'shrinking',
      runs,
      events,
      finds: finds.length,
      replays,
      best: smallestOf(shrunk),
    });
  };
  report();
  await runTasks(options, finds.entries(), async (worker, [index, find]) => {
    const task = { scenario, target, bounds, find };
    shrunk[index] = await worker.call('shrink', task, (smaller) => {
      shrunk[index] = smaller;
      report();
    });
  });
  return shrunk;
};

/**
 * Searches random runs on the given workers, shrinks the first few finds and returns the smallest. The
 * result does not depend on the number or speed of the workers. A search that is stopped after a find returns
 * the smallest run so far. Rejects if a worker fails.
 */
export const hunt = async (options: HuntOptions): Promise<HuntResult> => {
  try {
    const searched = await search(options);
    const shrunk = await shrinkAll(options, searched);
    const { runs, events, coverage } = searched;
    if (shrunk.length === 0)
      return {
        kind: options.signal?.aborted ? 'cancelled' : 'nothing found',
        runs,
        events,
        coverage,
      };
    const found = smallestOf(shrunk);
    return { kind: 'found', found, finds: shrunk.length, runs, events, coverage };
  } finally {
    stopPool(options);
  }
};
