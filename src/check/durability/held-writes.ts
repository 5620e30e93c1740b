import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ReplicaLog, ReplicaVersions } from '../../sim/protocol/replica-data.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { writesOf } from '../run-history.ts';

/** A write at a server. Its value identifies it only if the server does not store its request. */
export interface HeldWrite {
  readonly key: string;
  readonly request: OperationId | undefined;
  /** Null for a deletion, and undefined for a write that states no value, such as an addition. */
  readonly value: string | null | undefined;
  readonly isApplied: boolean;
}

/** The writes that a protocol declares in one server's logs, versions and queues. */
export interface HeldWrites {
  readonly writes: readonly HeldWrite[];
  /** Whether a snapshot has replaced some entries, so that their requests are no longer known. */
  readonly isCompacted: boolean;
  /** Whether the protocol lists the writes that wait, so that there is no need to search its variables. */
  readonly isComplete: boolean;
}

const listLogged = (log: ReplicaLog): readonly HeldWrite[] => {
  const writes: HeldWrite[] = [];
  for (let index = (log.compactedLength ?? 0) + 1; index <= log.length; index++) {
    const entry = log.entryAt(index);
    if (entry === undefined) continue;
    for (const { operation, request } of log.describe(entry).commands ?? [])
      for (const write of writesOf(operation))
        writes.push({
          key: write.key,
          request: operationIdOf(request),
          value: 'value' in write ? write.value : write.kind === 'delete' ? null : undefined,
          isApplied: index <= log.committedLength,
        });
  }
  return writes;
};

const listVersions = (data: ReplicaVersions): readonly HeldWrite[] =>
  [...data.versions].flatMap(([key, versions]) =>
    versions.map((version) => {
      const { operation: request, value } = data.describe(version, key);
      return { key, request, value, isApplied: true };
    }),
  );

/** Lists the writes in a server's state. */
export const listHeldWrites = (
  { holdings, replicaData }: Pick<Protocol, 'holdings' | 'replicaData'>,
  state: NodeState,
): HeldWrites => {
  const data = replicaData?.(state) ?? [];
  const logs = data.filter((each) => 'entryAt' in each);
  const logged = logs.flatMap(listLogged);
  const stores = data.filter((each) => each.kind === 'versions');
  const queued = data
    .flatMap((each) => each.queued?.() ?? [])
    .map(({ key, request, value }) => ({ key, request, value, isApplied: false }));
  const copies = holdings?.(state).copies ?? [];
  const keyed = copies.flatMap(({ key, request, state, value }) =>
    key === undefined ? [] : { key, request, value, isApplied: state === 'applied' },
  );
  // A general's order or an input of CALM is a client's write, but its copy names no key.
  const hasKeylessWrites =
    data.some(({ kind }) => kind === 'decisions') && keyed.length < copies.length;
  const listsCopies = replicaData !== undefined && holdings !== undefined && !hasKeylessWrites;
  return {
    writes: [...logged, ...stores.flatMap(listVersions), ...queued, ...keyed],
    isCompacted: logs.some(({ compactedLength = 0 }) => compactedLength > 0),
    isComplete: listsCopies || logged.length > 0 || data.some((each) => each.queued),
  };
};
