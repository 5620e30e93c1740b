/** Builds `replicas.data` for the replicas that are not an indexed log. */

import type {
  ReplicaData,
  ReplicaDecisions,
  ReplicaEntry,
  ReplicaLog,
  ReplicaVersions,
} from '../../sim/protocol/replica-data.ts';
import { logData } from './replica-data.ts';

/** Returns a log that is a plain list. By default all of it is committed. */
export const listData = <Entry>(
  list: { readonly length: number; at(index: number): Entry | undefined },
  describe: (entry: Entry) => ReplicaEntry,
  committedLength = list.length,
  axis = 'position',
): ReplicaLog =>
  logData({
    axis,
    length: list.length,
    committedLength,
    entryAt: (index) => list.at(index - 1),
    describe,
  });

/** Returns a replica's versions of its keys, for `replicas.data`. */
export const versionData = <Version>(
  store: Omit<ReplicaVersions<Version>, 'kind'>,
): ReplicaData => ({ kind: 'versions', ...store });

/** Returns a replica's only decision, for `replicas.data`. The value is null until the replica has learned it. */
export const decisionData = (subject: string, value: string | null, round = 0): ReplicaData => ({
  kind: 'decisions',
  subject,
  decisions: new Map(value === null ? [] : [[subject, value]]),
  round,
});

/** Returns the messages that a server has delivered, by name. */
export const deliveryData = (
  delivered: readonly (readonly [name: string, value: string | null])[],
): ReplicaDecisions => ({
  kind: 'decisions',
  subject: 'the delivered messages',
  verb: 'deliver',
  decisions: new Map(delivered),
});
