import {
  type Copy,
  type CopyState,
  defineCopies,
  defineReplica,
  listData,
  operationIdOf,
  queueHoldings,
  valueCopy,
  variableCopy,
} from '../../../kit/internal.ts';
import { contentOf } from '../algorithm/account.ts';
import { memberNode } from '../algorithm/node.ts';
import { formatPriority, type Update } from '../algorithm/state.ts';

/** Members are compared by their delivery order. Their queues may differ without harm. */
export const replicaData = defineReplica(memberNode, ({ delivered }) =>
  listData(delivered, ({ update: { id, label, sender } }) => ({
    id,
    label,
    detail: `from ${sender}`,
  })),
);

const updateCopy = ({ id, label, request }: Update, state: CopyState): Copy =>
  valueCopy(label, state, { version: id, request: operationIdOf(request) });

/** A member shows its deliveries, then its queue in order of priority, and the balance that they produce. */
export const copyPresentation = defineCopies(memberNode, {
  requestCopies: (operation) =>
    ['deposit()', 'interest()', 'multicast(value)'].includes(operation.kind)
      ? [valueCopy(contentOf(operation).label, 'held')]
      : [],
  held: ({ balance, delivered, queue }) =>
    queueHoldings(
      delivered,
      queue,
      ({ priority, update }, state) => ({
        ...updateCopy(update, state),
        epoch: priority.number,
        note: state === 'held' ? formatPriority(priority) : undefined,
      }),
      variableCopy('balance', balance, { label: `$${balance}` }),
    ),
  carried: (message) => ('update' in message ? updateCopy(message.update, 'held') : null),
});
