/** Chooses among the quorums of a user's protocol that have neither a term nor a request to order them, such as a lock's. */

import type { FinishedQuorum, TrackedQuorum } from '../../narration/index.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { stateValueOf } from '../../sim/machine/statechart.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import type { Run } from '../../sim/run/run.ts';
import { countedServersOf, isQuorumComplete } from './quorum-text.ts';

const isUnordered = ({ protocol }: Run, { epoch, request }: TrackedQuorum): boolean =>
  isUserProtocol(protocol) && epoch === undefined && request === undefined;

/** Returns whether a server still holds a complete quorum: it is still in the state that the quorum led to. */
const isHeld = ({ records, world }: Run, { event, node }: FinishedQuorum): boolean => {
  const after = records.at(event)?.after;
  return !after || isSameValue(stateValueOf(after), stateValueOf(world.node(node).state));
};

/** Whether a server has emptied the list that a `quorum` guard counted. The quorum's phase is that list's name. */
const isEmptied = ({ world }: Run, { node, phase }: TrackedQuorum): boolean => {
  const list: { length?: number; size?: number } = Object(
    Object(world.node(node).state.context)[phase],
  );
  return (list.length ?? list.size) === 0;
};

/**
 * Filters the quorums of a user's protocol that work like a lock. It leaves out a quorum that its server has released.
 * While a quorum is held, it also leaves out attempts that have no member yet, which would hide the holder's shape.
 */
export const withoutReleasedQuorums = (
  run: Run,
  gathering: readonly TrackedQuorum[],
  recent: readonly FinishedQuorum[],
): { readonly gathering: readonly TrackedQuorum[]; readonly recent: readonly FinishedQuorum[] } => {
  const isWon = (quorum: FinishedQuorum): boolean =>
    isUnordered(run, quorum) && isQuorumComplete(quorum);
  const standing = recent.filter(
    (each) =>
      !isWon(each) ||
      // Only a server's latest quorum can be the one that it holds.
      (each === recent.findLast(({ node }) => node === each.node) &&
        (isHeld(run, each) || !isEmptied(run, each))),
  );
  const hasHolder = standing.some((each) => isWon(each) && isHeld(run, each));
  const isShown = (quorum: TrackedQuorum): boolean =>
    !hasHolder || !isUnordered(run, quorum) || countedServersOf(quorum).length > 0;
  return { gathering: gathering.filter(isShown), recent: standing.filter(isShown) };
};
