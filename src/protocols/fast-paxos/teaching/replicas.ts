import {
  decisionData,
  decisionHoldings,
  defineCopies,
  defineReplica,
  proposedCopies,
  valueCopy,
} from '../../../kit/internal.ts';
import { fastPaxosNode } from '../algorithm/node.ts';

/** Servers are compared by the value that they have learned. Their votes may differ without harm. */
export const replicaData = defineReplica(fastPaxosNode, ({ learned }) =>
  decisionData('the chosen value', learned?.value ?? null),
);

/** An acceptor holds its last vote, and fills the value that it has learned. */
export const copyPresentation = defineCopies(fastPaxosNode, {
  requestCopies: proposedCopies,
  held: ({ learned, vote }) =>
    decisionHoldings(
      learned?.value ?? null,
      vote && valueCopy(vote.value, 'held', { note: `voted in ${vote.round}` }),
    ),
  carried: (message) => {
    if (message.type === 'promise') return message.vote && valueCopy(message.vote.value, 'held');
    return 'value' in message ? valueCopy(message.value, 'held') : null;
  },
});
