import type { Operation } from '../../sim/clients/operation.ts';
import { operationIdOf, type RequestId } from '../../sim/data/identifiers.ts';
import type { ReplicaData, ReplicaEntry, ReplicaLog } from '../../sim/protocol/replica-data.ts';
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
