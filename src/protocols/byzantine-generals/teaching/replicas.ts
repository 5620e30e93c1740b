import {
  decisionData,
  decisionHoldings,
  defineCopies,
  defineReplica,
  proposedCopies,
  valueCopy,
} from '../../../kit/internal.ts';
import { generalsNode } from '../algorithm/byzantine-generals.ts';

/** Generals are compared by their decisions in the latest battle. */
export const replicaData = defineReplica(generalsNode, ({ battle, decision, role }) =>
  decisionData(
    'the order to obey',
    role === 'deliberating' ? null : decision,
    battle?.begunAt ?? 0,
  ),
);

/** A general holds each different order that it has received, until it decides. */
export const copyPresentation = defineCopies(generalsNode, {
  requestCopies: proposedCopies,
  held: ({ decision, received, role }) => {
    if (role !== 'deliberating') return decisionHoldings(decision, null);
    const orders = [...received.values()];
    const copies = [...new Set(orders)].map((order) => {
      const count = orders.filter((each) => each === order).length;
      return valueCopy(order, 'held', { note: orders.length > 1 ? `×${count}` : undefined });
    });
    return { ...decisionHoldings(null, null), copies };
  },
  carried: ({ value }) => valueCopy(value, 'held'),
});
