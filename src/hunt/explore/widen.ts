import type { FaultBounds } from './cluster-space.ts';
import type { Exploration, ExploreBounds } from './explore.ts';

/** Bounds in which a missing number of timeouts or crashes is left to the search. */
export type OpenBounds = Omit<ExploreBounds, keyof FaultBounds> & {
  readonly [Bound in keyof FaultBounds]: number | null;
};

/** One search, and the bounds that it had. */
export interface Round {
  readonly bounds: ExploreBounds;
  readonly exploration: Exploration;
}

/** No search starts once all together have visited this many times the states that one may visit. */
export const BUDGET_IN_SEARCHES = 3;

/** The widest bound that is tried. It ends the widening where more faults add few states. */
export const WIDEST_BOUND = 8;

const countTo = (last: number): readonly number[] =>
  Array.from({ length: last + 1 }, (_, count) => count);

/** Timeouts come first, since most protocols do nothing about a crash until one expires. */
const listFaultBounds = ({ crashes, timers }: OpenBounds): readonly FaultBounds[] =>
  (timers === null ? countTo(WIDEST_BOUND) : [timers]).flatMap((timeouts) =>
    (crashes === null ? countTo(timers === null ? timeouts : WIDEST_BOUND) : [crashes]).map(
      (count) => ({ timers: timeouts, crashes: count }),
    ),
  );

/**
 * Searches with ever wider bounds until a property is violated or the budget ends. It goes on after an unfinished
 * search, because a wider one can still find a short counterexample.
 */
export const widen = (
  open: OpenBounds,
  explore: (bounds: ExploreBounds, earlierStates: number) => Exploration,
): readonly Round[] => {
  const rounds: Round[] = [];
  let visited = 0;
  for (const faults of listFaultBounds(open)) {
    const bounds = { ...open, ...faults };
    const exploration = explore(bounds, visited);
    rounds.push({ bounds, exploration });
    visited += exploration.states;
    if (exploration.broken !== null || visited >= BUDGET_IN_SEARCHES * open.states) break;
  }
  return rounds;
};

/** Whether a search visited every state within its bounds, of which a depth is one. */
export const isFinished = ({ exploration: { end } }: Round): boolean =>
  end === 'all' || end === 'depth';

/** Returns the finished searches whose bounds no other finished search includes, the latest first. */
export const widestFinished = (rounds: readonly Round[]): readonly Round[] =>
  rounds
    .filter(isFinished)
    .toReversed()
    .filter(({ bounds }, index, all) =>
      all.slice(0, index).every((later) => later.bounds.crashes < bounds.crashes),
    );
