import {
  COMPARED_ENTRIES,
  describeEntryAt,
  positionIn,
} from '../../check/replicas/compare-logs.ts';
import { describeVersions, replicasOf } from '../../check/replicas/compare-versions.ts';
import { comparedServers, ofKind, readReplicas } from '../../check/replicas/comparison.ts';
import {
  type Held,
  idsOf,
  type ReplicaConflict,
  type ReplicaDifferencePosition,
} from '../../check/replicas/difference.ts';
import { commandText } from '../../kit/presentation/words.ts';
import { inNodeOrder } from '../../kit/replica/quorum.ts';
import { isRead } from '../../sim/clients/operation.ts';
import { type NodeId, type OperationId, operationIdOf } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { ReplicaLog, ReplicaVersions } from '../../sim/protocol/replica-data.ts';
import type { ClaimCluster, DiscardedWritesAtServers } from '../model/evidence.ts';
import type { ClientWriteStatusLog } from './write-ledger.ts';

/** The report of a discarded entry waits up to this many checks for its other holders to drop it too. */
const CHECKS_TO_MERGE = 10;

/** A write that some servers have dropped from their logs. */
interface Dropped {
  readonly id: OperationId;
  readonly label: string;
  readonly position: ReplicaDifferencePosition & { readonly index: number };
  readonly entryId: string;
  readonly nodes: Set<NodeId>;
  checks: number;
}

/** A version that has been seen in conflict. */
interface Rival {
  readonly key: string;
  readonly id: string;
  readonly label: string;
  readonly operation: OperationId | undefined;
  readonly nodes: Set<NodeId>;
  /** The IDs of the versions that are concurrent with this one. */
  readonly opponents: Set<string>;
}

const holdsWrite = (log: ReplicaLog, id: OperationId, upTo = log.length): boolean => {
  for (
    let index = Math.min(upTo, log.length);
    index > Math.max(0, log.length - COMPARED_ENTRIES);
    index--
  )
    if (describeEntryAt(log, index)?.commands?.some(({ request }) => operationIdOf(request) === id))
      return true;
  return false;
};

/** Finds the writes that replicas drop, by comparing each replica with what it stored at the last check. */
export class DiscardedWriteDetector {
  #logs: readonly Held<ReplicaLog>[] = [];
  readonly #dropped = new Map<OperationId, Dropped>();
  readonly #rivals = new Map<string, Rival>();

  /** Whether a discard has been found and not yet reported. */
  get isPending(): boolean {
    return this.#dropped.size > 0;
  }

  /**
   * Resets what is known of a server that has just restarted, so that data which its crash erased does not count as
   * discarded.
   */
  restart({ protocol, world }: ClaimCluster, node: NodeId): void {
    this.#logs = [
      ...this.#logs.filter(({ id }) => id !== node),
      ...ofKind(readReplicas(protocol, [world.node(node)]), 'log', 'chain'),
    ];
    for (const { nodes } of this.#rivals.values()) nodes.delete(node);
  }

  /**
   * Compares the replicas with the last check, and returns a discard that is ready to be reported, if any. `conflicts`
   * are the present conflicts between replicas.
   */
  check(
    { protocol, world }: ClaimCluster,
    conflicts: readonly ReplicaConflict[],
    ledger: ClientWriteStatusLog,
  ): DiscardedWritesAtServers | null {
    const all = readReplicas(protocol, comparedServers(protocol, world.servers));
    return (
      this.#checkLogs(ofKind(all, 'log', 'chain'), ledger) ??
      this.#checkVersions(ofKind(all, 'versions'), conflicts, ledger)
    );
  }

  #checkLogs(
    logs: readonly Held<ReplicaLog>[],
    ledger: ClientWriteStatusLog,
  ): DiscardedWritesAtServers | null {
    for (const { id, data } of logs) {
      const before = this.#logs.find((each) => each.id === id && each.data.name === data.name);
      if (before !== undefined) this.#takeChange(id, before.data, data, logs);
    }
    this.#logs = logs;
    const holdersOf = (id: OperationId) => idsOf(logs.filter(({ data }) => holdsWrite(data, id)));
    for (const write of this.#dropped.values()) {
      write.checks += 1;
      for (const { data, id } of logs) {
        // A retry at a later index, which may never be committed, does not undo the discard.
        const upTo =
          data.kind === 'chain'
            ? data.length
            : Math.max(data.committedLength, write.position.index);
        if (holdsWrite(data, write.id, upTo)) write.nodes.delete(id);
      }
      for (const node of write.nodes) if (!idsOf(logs).includes(node)) write.nodes.delete(node);
      if (write.nodes.size === 0) this.#dropped.delete(write.id);
    }
    const ready = [...this.#dropped.values()].filter(
      ({ checks, entryId, position }) =>
        checks > CHECKS_TO_MERGE ||
        logs.every(({ data }) => describeEntryAt(data, position.index)?.id !== entryId),
    );
    if (ready[0] === undefined) return null;
    const nodes = inNodeOrder([...ready[0].nodes]);
    const writes = ready.filter((each) => isSameValue(inNodeOrder([...each.nodes]), nodes));
    for (const { id } of writes) this.#dropped.delete(id);
    return {
      kind: 'discarded',
      nodes,
      writes: writes.map(({ entryId, id, label, position }) => ({
        entryId,
        id,
        label,
        position,
        status: ledger.statusOf(id),
      })),
      holders: [...new Set(writes.flatMap(({ id }) => holdersOf(id)))],
      winner: null,
    };
  }

  #takeChange(
    node: NodeId,
    before: ReplicaLog,
    after: ReplicaLog,
    logs: readonly Held<ReplicaLog>[],
  ): void {
    const first = Math.max(before.compactedLength ?? 0, before.length - COMPARED_ENTRIES) + 1;
    for (let index = first; index <= before.length; index++) {
      if (index <= after.length && before.entryAt(index) === after.entryAt(index)) continue;
      // If a snapshot now covers this index, compare with another server's committed entry, which is what the snapshot
      // stands for.
      const source =
        index > (after.compactedLength ?? 0)
          ? after
          : logs.find(
              ({ data }) =>
                data.name === after.name &&
                data.committedLength >= index &&
                describeEntryAt(data, index),
            )?.data;
      const entry = describeEntryAt(before, index);
      if (!source || !entry || entry.id === describeEntryAt(source, index)?.id) continue;
      for (const { operation, request } of entry.commands ?? []) {
        if (isRead(operation.kind)) continue;
        const id = operationIdOf(request);
        const write = this.#dropped.get(id) ?? {
          id,
          label: commandText(operation),
          position: { ...positionIn(before, index), index },
          entryId: entry.id,
          nodes: new Set<NodeId>(),
          checks: 0,
        };
        write.nodes.add(node);
        this.#dropped.set(id, write);
      }
    }
  }

  #checkVersions(
    stores: readonly Held<ReplicaVersions>[],
    conflicts: readonly ReplicaConflict[],
    ledger: ClientWriteStatusLog,
  ): DiscardedWritesAtServers | null {
    const storedAt = (nodes: Iterable<NodeId>, key: string) => {
      const wanted = new Set(nodes);
      return stores.flatMap(({ id, data }) => (wanted.has(id) ? describeVersions(data, key) : []));
    };
    for (const { position, sides } of conflicts) {
      const key = position.name;
      for (const { nodes } of position.kind === 'versions' ? sides : []) {
        const others = storedAt(
          sides.flatMap((side) => (side.nodes === nodes ? [] : side.nodes.slice(0, 1))),
          key,
        );
        for (const { id, isDeletion, isMerged, label, operation } of storedAt(
          nodes.slice(0, 1),
          key,
        )) {
          if (isDeletion || isMerged || others.some((other) => other.id === id)) continue;
          const name = `${key} ${id}`;
          const rival = this.#rivals.get(name) ?? {
            key,
            id,
            label,
            operation,
            nodes: new Set<NodeId>(),
            opponents: new Set<string>(),
          };
          for (const other of others) rival.opponents.add(other.id);
          this.#rivals.set(name, rival);
        }
      }
    }
    for (const [name, { id, key, label, nodes, operation, opponents }] of this.#rivals) {
      const holders = replicasOf(stores, key).filter(({ data }) =>
        describeVersions(data, key).some((version) => version.id === id),
      );
      for (const holder of holders) nodes.add(holder.id);
      if (holders.length > 0) continue;
      this.#rivals.delete(name);
      const successors = storedAt(nodes, key);
      // A version that a later write has replaced is superseded, not discarded.
      if (successors[0] === undefined || successors.some((each) => !opponents.has(each.id)))
        continue;
      const written = operation ?? ledger.writerOf(label);
      const position = { kind: 'versions', name: key } as const;
      return {
        kind: 'discarded',
        nodes: idsOf(stores).filter((each) => nodes.has(each)),
        writes: [{ id: written, entryId: null, label, position, status: ledger.statusOf(written) }],
        holders: [],
        winner: successors[0].label,
      };
    }
    return null;
  }
}
