import type { Scenario } from '../../sim/scenario/scenario.ts';
import { seedOf } from '../handler.ts';
import type { RareEventFocus } from '../orders/plan.ts';
import { LARGE_CLUSTER } from './crashes.ts';
import type { DesignTask, TaskOf } from './messages.ts';

/** How much a search tries. */
export interface BreakSearchBudget {
  /** The number of times that each kind of order is sampled. */
  readonly rounds: number;
  readonly randomRuns: number;
}

export const DEFAULT_BUDGET: BreakSearchBudget = { rounds: 3, randomRuns: 300 };

const RANDOM_RUNS_PER_TASK = 25;

/** Orders in a larger cluster are too long to read. */
const MAX_ORDER_SERVERS = 9;

/** Lists a search's tasks. Those that are cheap and give short runs come first. */
export function* tasksOf(
  design: Scenario,
  { randomRuns, rounds }: BreakSearchBudget,
): Generator<DesignTask> {
  const { nodes } = design;
  const own = Math.min(nodes, MAX_ORDER_SERVERS);
  let runs = 0;
  function* randomUpTo(limit: number): Generator<DesignTask> {
    while (runs < limit) {
      const count = Math.min(RANDOM_RUNS_PER_TASK, limit - runs);
      yield { stage: 'random', nodes, seed: seedOf(design, runs), count };
      runs += count;
    }
  }
  yield { stage: 'crashes', nodes };
  yield { stage: 'stories', nodes };
  for (let round = 0; round < rounds; round++) {
    const orders = (
      size: number,
      count: number,
      focus: RareEventFocus | null = null,
    ): TaskOf<'orders'> => ({
      stage: 'orders',
      nodes: size,
      seed: seedOf(design, round),
      count,
      focus,
      parameters: round === 0 ? 'default' : 'drawn',
    });
    yield orders(3, 600, 'races');
    // Optimisations can hide a mistake, as Raft's no-op hides a second vote.
    const plain = { parameters: 'first', seed: seedOf(design, rounds + round) } as const;
    yield { ...orders(3, 600, 'races'), ...plain };
    yield { ...orders(3, 700), ...plain };
    yield orders(3, 300);
    // Two halves are disjoint only in an even cluster, and quorums of a fixed size only in a large one.
    for (const size of new Set([own, 4, 5])) if (size !== 3) yield orders(size, 250);
    if (round === 0 && nodes < LARGE_CLUSTER) yield { stage: 'crashes', nodes: LARGE_CLUSTER };
    yield orders(3, 300, 'stragglers');
    yield orders(5, 150, 'copies');
    yield* randomUpTo(Math.min(randomRuns, (round + 1) * 2 * RANDOM_RUNS_PER_TASK));
    yield orders(6 + (round % 2), 150);
  }
  yield* randomUpTo(randomRuns);
}
