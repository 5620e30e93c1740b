import {
  decisionData,
  decisionHoldings,
  defineCopies,
  defineReplica,
  proposedCopies,
  thresholdGroup,
  valueCopy,
} from '../../../kit/internal.ts';
import { paxosNode } from '../algorithm/paxos.ts';
import { roleOf } from './explain.ts';

/** Learners are compared by the value that they know to be chosen. Acceptors may accept different values without harm. */
export const replicaData = defineReplica(paxosNode, ({ chosen, learners, self }) =>
  learners.includes(self.id) ? [decisionData('the chosen value', chosen?.value ?? null)] : [],
);

/** Names a proposer's value. Other roles distinguish servers only if each has a single one. */
const shownRole = (node: ReturnType<typeof paxosNode.of>): string | undefined => {
  const { chosen, ownValue, proposal, role, self } = node;
  if (chosen === null && ownValue !== null)
    return role === 'proposing' && proposal ? `Proposes ${proposal.value}` : `Wants ${ownValue}`;
  if (self.parameters.roles === 'apart') return roleOf(node);
  return ownValue === null ? undefined : 'Proposer';
};

/** An acceptor holds the value that it accepted last. Only a server that has learned the choice fills it. */
export const copyPresentation = defineCopies(paxosNode, {
  structure: ({ acceptors, quorum }) => ({
    groups: [
      thresholdGroup('Promise quorum', quorum, acceptors),
      thresholdGroup('Accept quorum', quorum, acceptors.toReversed()),
    ],
    roleOf: (id) => (acceptors.includes(id) ? 'Acceptor' : ''),
    intersects: true,
  }),
  contactRole: 'Proposer',
  requestCopies: proposedCopies,
  held: (node) => ({
    ...decisionHoldings(
      node.chosen?.value ?? null,
      node.accepted &&
        valueCopy(node.accepted.value, 'held', { note: `accepted in ${node.accepted.number}` }),
    ),
    role: shownRole(node),
  }),
  carried: (message) => {
    if (message.type === 'promise')
      return message.accepted && valueCopy(message.accepted.value, 'held');
    return 'value' in message
      ? valueCopy(message.value, message.type === 'learn' ? 'applied' : 'held')
      : null;
  },
});
