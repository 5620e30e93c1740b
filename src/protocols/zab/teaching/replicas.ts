import {
  commandEntry,
  defineCopies,
  defineReplica,
  listData,
  operationCopies,
  type ReplicaEntry,
  suffixCopies,
} from '../../../kit/internal.ts';
import { formatChange, type Transaction } from '../algorithm/history.ts';
import { zabNode } from '../algorithm/zab.ts';

const describeEntry = (entry: Transaction): ReplicaEntry => ({
  ...commandEntry(formatChange(entry), entry, `epoch ${entry.zxid.epoch}`),
  epoch: entry.zxid.epoch,
});

/** Servers are compared by their histories. */
export const replicaData = defineReplica(zabNode, ({ delivered, history }) =>
  listData(history, describeEntry, delivered),
);

/** Transactions travel in proposals and in the histories of discovery and synchronisation. */
export const copyPresentation = defineCopies(zabNode, {
  colours: 'epoch',
  carried: (message) => {
    if ('transactions' in message)
      return suffixCopies(message.transactions, describeEntry, message.after);
    if (message.type === 'ackEpoch') return suffixCopies(message.history, describeEntry);
    return message.type === 'forward'
      ? operationCopies(message, 'held', { colour: { epoch: message.epoch } })
      : null;
  },
});
