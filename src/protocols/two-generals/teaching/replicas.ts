import {
  type Copy,
  decisionData,
  decisionHoldings,
  defineCopies,
  defineReplica,
  valueCopy,
} from '../../../kit/internal.ts';
import { messagesNeeded, messagesReceived, twoGeneralsNode } from '../algorithm/two-generals.ts';

/** Generals are compared by what they did at the latest dawn. One who has heard of no plan stays in camp. */
export const replicaData = defineReplica(twoGeneralsNode, ({ begunAt, decision, role }) =>
  decisionData('the plan', role === 'preparing' ? null : decision, begunAt ?? 0),
);

/** A general in camp may have missed a later order, so his last decision must not look current. */
const earlierDecision = (decision: 'attack' | 'stay'): Copy => {
  const verb = decision === 'attack' ? 'attacked' : 'stayed';
  return valueCopy(decision, 'applied', {
    label: `last: ${verb}`,
    shortLabel: 'earlier',
    colour: 'neutral',
  });
};

/** A general who knows the plan holds it until dawn, and then shows what it did. */
export const copyPresentation = defineCopies(twoGeneralsNode, {
  requestCopies: ({ kind }) => (kind === 'put' ? [valueCopy('attack', 'held')] : []),
  held: ({ decision, heard, role, self }) =>
    role === 'preparing'
      ? decisionHoldings(
          null,
          valueCopy('attack', 'held', {
            note: `received ${messagesReceived({ heard })}/${messagesNeeded(self)}`,
          }),
        )
      : role === 'camp' && decision !== null
        ? decisionHoldings(null, earlierDecision(decision))
        : decisionHoldings(decision, null),
  carried: ({ place }) => (place === 1 ? valueCopy('attack', 'held') : null),
});
