import type { LinkedRolePlay } from '../../scenario/links/role-play-link.ts';

/**
 * The number of decisions that each role play had in release 1.7.0, whose slides did not name their last decision.
 * These numbers must never change.
 */
const RELEASED_COUNTS: Readonly<Record<string, number>> = {
  raft: 6,
  paxos: 5,
  'two-phase-commit': 6,
  'primary-backup': 6,
  abd: 5,
  dynamo: 5,
  'mutual-exclusion': 5,
  'causal-broadcast': 4,
};

/** The decisions that Next and Back pass through. */
export interface DecisionIndexRange {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /**
   * True for a slide with a single decision. It shows a harmful choice first, and has no final list of first choices.
   */
  readonly isSingle: boolean;
}

/** Returns the decisions that a link plays, on a slide of a lecture or a deck, or by itself. */
export const decisionIndexRangeOf = (
  linked: LinkedRolePlay,
  isSlide: boolean,
): DecisionIndexRange => {
  const { index, lastIndex, protocol, rolePlay } = linked;
  const isSingle = lastIndex === index;
  if (lastIndex !== undefined)
    return { firstIndex: isSlide || isSingle ? index : 0, lastIndex, isSingle };
  const releasedCount = (isSlide && RELEASED_COUNTS[protocol.id]) || 0;
  const count = index < releasedCount ? releasedCount : rolePlay.decisions.length;
  return { firstIndex: 0, lastIndex: count - 1, isSingle };
};
