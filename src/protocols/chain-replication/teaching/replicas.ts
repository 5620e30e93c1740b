import {
  commandEntry,
  commandText,
  defineCopies,
  defineReplica,
  logData,
  plainHoldings,
  type ReplicaEntry,
  replicaHoldings,
  suffixCopies,
  variableCopy,
} from '../../../kit/internal.ts';
import { chainNode } from '../algorithm/chain-replication.ts';
import { lastSequenceNumber, type Update } from '../algorithm/store.ts';

const describeEntry = (update: Update): ReplicaEntry => ({
  ...commandEntry(commandText(update.operation), update, `configuration ${update.configuration}`),
  epoch: update.configuration,
});

/** Servers are compared by their histories of updates. The master has none. */
export const replicaData = defineReplica(chainNode, ({ committed, copy, role }) => {
  if (role === 'master') return [];
  const length = lastSequenceNumber(copy);
  const compactedLength = (copy.history[0]?.sn ?? 1) - 1;
  // With a rule off, a history can skip an update. Its committed prefix then ends at that hole.
  const holeOffset = copy.history.findIndex(
    ({ sn }, offset) => sn !== compactedLength + offset + 1,
  );
  const hasHole = holeOffset >= 0;
  return logData({
    axis: 'update',
    length,
    committedLength: Math.min(committed, hasHole ? compactedLength + holeOffset : length),
    compactedLength,
    entryAt: (sn) =>
      hasHole
        ? copy.history.findLast((update) => update.sn === sn)
        : copy.history[sn - compactedLength - 1],
    describe: hasHole
      ? (update) => ({ ...describeEntry(update), isCommitted: update.sn <= committed })
      : describeEntry,
  });
});

/** An update stays outlined until the tail’s ACK comes back. The master shows the chain. */
export const copyPresentation = defineCopies(chainNode, {
  colours: 'epoch',
  held: ({ role, word: { chain } }, state) =>
    role === 'master'
      ? plainHoldings(
          variableCopy('chain', chain.join('→'), {
            label: chain.join('→') || 'no chain',
            ...(chain.length > 2 && { shortLabel: `${chain[0]}→…→${chain.at(-1)}` }),
          }),
        )
      : replicaHoldings(replicaData(state)),
  carried: (message) => {
    if (message.type === 'update')
      return suffixCopies([message.update], describeEntry, message.update.sn - 1);
    if (message.type !== 'catchUp') return null;
    const updates = message.whole?.history ?? message.updates;
    return suffixCopies(updates, describeEntry, (updates[0]?.sn ?? 1) - 1, message.committed);
  },
});
