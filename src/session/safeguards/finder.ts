import {
  examinedTimesOf,
  type Safeguard,
  type SafeguardApi,
  selectSafeguards,
} from '../../hunt/safeguards/safeguard.ts';
import { endedAt } from '../../hunt/why/ended-at.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { PoolWorker } from '../../workers/pool.ts';

/** A scenario that ends with one action, and what the search found for it. */
interface Task {
  readonly scenario: Scenario;
  finding?: Safeguard | null;
}

/** Searches the actions of one scenario at a time, in order. */
interface Finder {
  /** Turns to a scenario. It keeps the findings for a shared past, and cancels any other search. */
  readonly follow: (scenario: Scenario | null) => void;
  /** Starts on the next action up to a time, unless a search is under way. */
  readonly searchUpTo: (nowMicros: Micros) => void;
  readonly list: () => readonly Safeguard[];
}

const prefixesOf = ({ positions: _, ...scenario }: Scenario): readonly Scenario[] =>
  examinedTimesOf(scenario, scenario.untilMicros).map((atMicros) => endedAt(scenario, atMicros));

/** Creates a finder, which calls `onSearched` after each action. Its worker starts on first use, and stays for the next search. */
export const createFinder = (
  startWorker: () => PoolWorker<SafeguardApi>,
  onSearched: () => void,
): Finder => {
  let followed: Scenario | null = null;
  let tasks: readonly Task[] = [];
  let running: Task | undefined;
  let worker: PoolWorker<SafeguardApi> | undefined;
  const cancel = (): void => {
    running = undefined;
    worker?.stop();
    worker = undefined;
  };
  const search = async (task: Task): Promise<void> => {
    running = task;
    try {
      worker ??= startWorker();
      task.finding = await worker.call('findSafeguard', task.scenario);
    } catch (error) {
      if (running !== task) return;
      // The user has not asked for this search, so the verdict simply stays as it is.
      task.finding = null;
      cancel();
      reportError(error);
    }
    if (running !== task) return;
    running = undefined;
    onSearched();
  };
  return {
    follow(scenario) {
      if (scenario === followed) return;
      followed = scenario;
      tasks = (scenario ? prefixesOf(scenario) : []).map((prefix, index) => {
        const known = tasks[index];
        return known && isSameValue(known.scenario, prefix) ? known : { scenario: prefix };
      });
      if (running && !tasks.includes(running)) cancel();
    },
    searchUpTo(nowMicros) {
      const next = tasks.find(({ finding }) => finding === undefined);
      if (!running && next && next.scenario.untilMicros <= nowMicros) void search(next);
    },
    list: () =>
      followed
        ? selectSafeguards(
            followed,
            tasks.map(({ finding }) => finding ?? null),
          )
        : [],
  };
};
