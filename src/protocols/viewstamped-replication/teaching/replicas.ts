import {
  commandEntry,
  defineCopies,
  defineReplica,
  listData,
  type ReplicaEntry,
  suffixCopies,
} from '../../../kit/internal.ts';
import { type Entry, formatEntry } from '../algorithm/state.ts';
import { vrNode } from '../algorithm/viewstamped-replication.ts';

const describeEntry = (entry: Entry): ReplicaEntry => ({
  ...commandEntry(formatEntry(entry), 'members' in entry ? null : entry, `view ${entry.view}`),
  shortLabel: 'members' in entry ? 'config' : undefined,
  epoch: entry.view,
});

/** Replicas are compared by their logs. */
export const replicaData = defineReplica(vrNode, ({ commitNumber, log }) =>
  listData(log, describeEntry, Math.min(commitNumber, log.length), 'op-number'),
);

/** PREPARE carries one operation. A view change and a recovery carry the whole log. */
export const copyPresentation = defineCopies(vrNode, {
  colours: 'epoch',
  carried: (message) => {
    if (message.type === 'prepare')
      return suffixCopies(
        [message.entry],
        describeEntry,
        message.opNumber - 1,
        message.commitNumber,
      );
    if (message.type === 'newState')
      return suffixCopies(message.entries, describeEntry, message.after, message.commitNumber);
    const sent = message.type === 'recoveryResponse' ? message.primaryState : message;
    if (sent === null || !('log' in sent)) return null;
    return suffixCopies(
      sent.log,
      describeEntry,
      0,
      'commitNumber' in sent ? sent.commitNumber : sent.log.length,
    );
  },
});
