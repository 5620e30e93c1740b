import { inNodeOrder, type NodeId, type Sentence, say, withVerb } from '../../../kit/internal.ts';
import { startOf, termAt } from '../algorithm/compacted-log.ts';
import type { Server } from '../algorithm/state.ts';

/** Counts a follower's entries from its first conflict with the leader: two, for the terms `1 2 2` against `1 3`. */
export const countConflicts = ({ log }: Server, leader: Server): number => {
  const first = Math.max(startOf(log), startOf(leader.log)) + 1;
  for (let index = first; index <= Math.min(log.length, leader.log.length); index++)
    if (termAt(log, index) !== termAt(leader.log, index)) return log.length - index + 1;
  return 0;
};

/** Returns a further sentence for a caption, about the followers that delete entries. It is empty if none does. */
export const formatDeletions = <Step extends { readonly node: NodeId }>(
  steps: readonly Step[],
  countOf: (step: Step) => number,
  verbs: readonly [singular: string, plural: string],
): Sentence | string => {
  const deleting = steps.filter((step) => countOf(step) > 0);
  const [count, ...otherCounts] = new Set(deleting.map(countOf));
  if (count === undefined) return '';
  const deleters = inNodeOrder([...new Set(deleting.map(({ node }) => node))]);
  const entries =
    otherCounts.length > 0
      ? 'conflicting entries'
      : say`${{ count }} conflicting ${count > 1 ? 'entries' : 'entry'}`;
  return say` ${withVerb({ deleters }, ...verbs)} ${entries}.`;
};
