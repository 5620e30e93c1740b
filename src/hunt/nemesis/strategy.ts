import type { Micros } from '../../sim/data/time.ts';
import type { RunContext } from './context.ts';
import type { NemesisMove } from './move.ts';
import { MOVE_GROUPS, TAKEOVERS } from './moves.ts';

/** How one run injects faults. */
export interface Strategy {
  readonly moves: readonly (NemesisMove & { readonly weight: number })[];
  /** The longest fault durations to choose from, in message latencies. */
  readonly durations: readonly number[];
  readonly longestGapMicros: Micros;
  /** The longest gap between background client operations, in message latencies. */
  readonly operationGap: number;
  /** The probability that a move follows the previous one almost at once. */
  readonly burstProbability: number;
  /** The probability that a move is aimed at a leader. */
  readonly leaderBias: number;
  /** The share of event kinds that trigger a move. */
  readonly triggerShare: number;
  /** The share of message types that are unreliable throughout the run. */
  readonly unreliableShare: number;
  /**
   * The same for types first seen after a client got a result. These mostly serve recovery and
   * garbage collection, so the cluster still makes progress without them.
   */
  readonly lateUnreliableShare: number;
}

const DURATIONS = [
  [1, 4, 12],
  [4, 12, 40],
  [20, 40, 80],
  [2, 30, 200],
] as const;

/**
 * Draws a strategy for a fault phase of this length. Each run uses only some of the moves (swarm
 * testing), because a cluster in which everything fails never gets far.
 */
export const drawStrategy = (run: RunContext, spanMicros: Micros): Strategy => {
  const { draws, latencyMicros } = run;
  const allowed = (moves: readonly NemesisMove[]) => moves.filter((move) => move.isAllowed(run));
  const common = { durations: draws.oneOf(DURATIONS), leaderBias: draws.oneOf([0, 0.4, 0.8]) };
  const takeovers = allowed(TAKEOVERS);
  // A takeover has several steps, which other faults would usually interrupt.
  if (takeovers.length > 0 && draws.chance(0.3)) {
    return {
      ...common,
      moves: [{ ...draws.oneOf(takeovers), weight: 1 }],
      longestGapMicros: 60 * latencyMicros,
      operationGap: draws.oneOf([16, 100, 100]),
      burstProbability: 0,
      triggerShare: 0,
      unreliableShare: 0,
      lateUnreliableShare: draws.oneOf([0, 0, 0.3]),
    };
  }
  const groupShare = draws.oneOf([0.3, 0.6]);
  const chosen = MOVE_GROUPS.filter(() => draws.chance(groupShare)).flatMap((group) =>
    allowed(draws.shuffled(group).slice(0, draws.between(1, group.length))),
  );
  const moves = chosen.length > 0 ? chosen : allowed(MOVE_GROUPS.flat());
  return {
    ...common,
    moves: moves.map((move) => ({ ...move, weight: draws.oneOf([1, 1, 3, 8]) })),
    longestGapMicros: Math.ceil(spanMicros / draws.oneOf([2, 4, 8, 20])),
    operationGap: draws.oneOf([4, 8, 16, 50]),
    burstProbability: 0.35,
    triggerShare: draws.oneOf([0, 0.15, 0.3, 0.6]),
    unreliableShare: draws.oneOf([0, 0, 0.25]),
    lateUnreliableShare: draws.oneOf([0, 0.3, 0.6]),
  };
};
