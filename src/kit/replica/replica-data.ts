import type { Operation } from '../../sim/clients/operation.ts';
import { operationIdOf, type RequestId } from '../../sim/data/identifiers.ts';
import type {
  ReplicaData,
  ReplicaDecisions,
  ReplicaEntry,
  ReplicaLog,
  ReplicaVersions,
} from '../../sim/protocol/replica-data.ts';
import type { NodeState } from '../../sim/run/record.ts';

/** Builds `replicas.data` from a function of a server's variables. */
export const defineReplica =
  <Server>(
    node: { readonly of: (state: NodeState) => Server },
    read: (server: Server) => ReplicaData | readonly ReplicaData[],
  ) =>
  (state: NodeState): readonly ReplicaData[] => {
    const data = read(node.of(state));
    return 'kind' in data ? [data] : data;
  };

/** Returns a replica's log, for `replicas.data`. */
export const logData = <Entry>(log: Omit<ReplicaLog<Entry>, 'kind'>): ReplicaLog => ({
  kind: 'log',
  ...log,
});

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

/** Describes a log entry. Give its `epoch`, such as `term 2`, if entries of different epochs are different entries. */
export const commandEntry = (
  label: string,
  command: { readonly request: RequestId | null; readonly operation: Operation } | null,
  epoch?: string,
): ReplicaEntry => {
  const commands = command?.request
    ? [{ request: command.request, operation: command.operation }]
    : [];
  const id = `${epoch} ${commands[0] ? operationIdOf(commands[0].request) : label}`;
  return { id, label, commands, ...(epoch !== undefined && { detail: epoch }) };
};
