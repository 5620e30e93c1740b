import { type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ReplicaLog, ReplicaVersions } from '../../sim/protocol/replica-data.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { HistoryOperation } from '../history.ts';
import { writesOf } from '../run/run-history.ts';

/** A write at a server. Its value identifies it only if the server does not store its request. */
export interface HeldWrite {
  readonly key: string;
  readonly request: OperationId | undefined;
  /** Null for a deletion, and undefined for a write that states no value, such as an addition. */
  readonly value: string | null | undefined;
  readonly isApplied: boolean;
  /** The log entry or version that carries it. */
  readonly source?: unknown;
}

/** The writes that a protocol declares in one server's logs, versions and queues. */
export interface HeldWrites {
  readonly writes: readonly HeldWrite[];
  /** Whether a snapshot has replaced some entries, so that their requests are no longer known. */
  readonly isCompacted: boolean;
  /**
   * Whether `writes` has all, some or none of the writes that the server holds but has not applied. With `some` or
   * `none`, a write that is not listed may still be in an undeclared variable, so the variables must be searched.
   */
  readonly coverage: 'all' | 'some' | 'none';
}

/** Returns a write's value as `HeldWrite` has it. */
export const statedValueOf = (write: HistoryOperation['operation']): HeldWrite['value'] =>
  'value' in write ? write.value : write.kind === 'delete' ? null : undefined;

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
          value: statedValueOf(write),
          isApplied: index <= log.committedLength,
          source: entry,
        });
  }
  return writes;
};

const listVersions = (data: ReplicaVersions): readonly HeldWrite[] =>
  [...data.versions].flatMap(([key, versions]) =>
    versions.map((version) => {
      const { operation: request, value } = data.describe(version, key);
      return { key, request, value, isApplied: true, source: version };
    }),
  );

/** Lists the writes in a server's state. */
export const listHeldWrites = (protocol: Protocol, state: NodeState): HeldWrites => {
  const { builtInId, holdings, id, replicaData } = protocol;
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
  // Some protocols hold a client's write under no key, such as the order "attack" in Byzantine generals. `keyed`
  // misses those writes, so the list is then incomplete.
  const hasKeylessWrites =
    data.some(({ kind }) => kind === 'decisions') && keyed.length < copies.length;
  const listsCopies = replicaData !== undefined && holdings !== undefined && !hasKeylessWrites;
  const listsWrites = listsCopies || logged.length > 0;
  // Only a built-in protocol is trusted to list everything. A user's may declare its log, yet keep an acknowledged
  // write in an outbox that is not declared.
  const isBuiltIn = builtInId === id && !('submission' in protocol);
  const listsAll = (isBuiltIn && listsWrites) || data.some((each) => each.queued);
  return {
    writes: [...logged, ...stores.flatMap(listVersions), ...queued, ...keyed],
    isCompacted: logs.some(({ compactedLength = 0 }) => compactedLength > 0),
    coverage: listsAll ? 'all' : listsWrites ? 'some' : 'none',
  };
};
