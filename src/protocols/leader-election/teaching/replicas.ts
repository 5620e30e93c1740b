import {
  type Copy,
  decisionData,
  defineCopies,
  defineReplica,
  type NodeId,
  plainHoldings,
  variableCopy,
} from '../../../kit/internal.ts';
import { electionNode } from '../algorithm/node.ts';

/** Servers are compared by the leader that they believe in. */
export const replicaData = defineReplica(electionNode, ({ leader }) =>
  decisionData('the leader', leader),
);

/** Returns a server's belief about the leader. */
export const leaderCopy = (leader: NodeId | null): Copy =>
  variableCopy(
    'leader',
    leader ?? '',
    leader === null ? { label: 'no leader' } : { colour: { value: leader } },
  );

/** A server shows whom it takes for the leader, which an announcement carries. */
export const copyPresentation = defineCopies(electionNode, {
  held: ({ leader }) => plainHoldings(leaderCopy(leader)),
  carried: (message) =>
    message.type === 'coordinator' || message.type === 'elected' ? leaderCopy(message.id) : null,
});
