import { compareReplicas, type ReplicaClaim } from '../../check/replicas/comparison.ts';
import type { ReplicaDifferencePosition } from '../../check/replicas/difference.ts';
import { describeClient } from '../../sim/clients/client.ts';
import {
  isServerId,
  type NodeId,
  type OperationId,
  operationIdOf,
} from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { underRules } from '../../sim/protocol/under-rules.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { RebuiltClusterState } from '../cluster/cluster-model.ts';
import { nodeDescriptionOf, storedValue } from '../cluster/descriptions.ts';
import { ReplicaComparer, type ReplicaValueGroups } from '../cluster/replica-difference.ts';

/** What a client knows of its write. The status is `unknown` if the write began before the events that were read. */
export type ClientWriteStatus = 'acknowledged' | 'waiting' | 'unacknowledged' | 'unknown';

/** A client's write that a replica has dropped. */
export interface DiscardedWrite {
  readonly id: OperationId | null;
  readonly label: string;
  readonly position: ReplicaDifferencePosition;
  /** The ID of the log entry or block that carried the write. Null if it was stored as a version of a key. */
  readonly entryId: string | null;
  readonly status: ClientWriteStatus;
}

/** Servers that held some writes and have dropped them. */
export interface DiscardedWritesAtServers {
  readonly kind: 'discarded';
  readonly nodes: readonly NodeId[];
  readonly writes: readonly DiscardedWrite[];
  /** The running replicas that still hold one of the writes. */
  readonly holders: readonly NodeId[];
  /** The concurrent version that was kept instead, if any. */
  readonly winner: string | null;
}

/** What the running servers of one side of a partition can do. */
export interface PartitionSideAbility {
  readonly nodes: readonly NodeId[];
  readonly phrase: string;
  /** If `phrase` has the form `cannot elect`, the action: `elect`. Otherwise null. */
  readonly unableTo: string | null;
  readonly isAble: boolean;
  readonly needsPartition: boolean;
}

/**
 * The facts about the cluster's state on which a caption's statement is based. They are checked again later, so that a
 * caption that has become false can be withdrawn.
 */
export type ClaimEvidence =
  | {
      readonly kind: 'replicas';
      readonly replicas: ReplicaClaim;
      /**
       * The key that the caption is about. If the logs are equal and agree on its value, `value` has the form `x=7`.
       */
      readonly key: string | null;
      readonly value: string | null;
    }
  /** For a protocol without `replicaData`, where only the stored values can be compared. */
  | { readonly kind: 'values'; readonly values: ReplicaValueGroups; readonly key: string | null }
  | DiscardedWritesAtServers
  | { readonly kind: 'ability'; readonly sides: readonly PartitionSideAbility[] }
  | { readonly kind: 'leads'; readonly node: NodeId; readonly epoch: number | null }
  | { readonly kind: 'waiting'; readonly client: NodeId; readonly operation: OperationId };

/** The cluster from which evidence is gathered. */
export interface ClaimCluster {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly world: Pick<RebuiltClusterState, 'node' | 'nowMicros' | 'servers'>;
}

/** Returns what the running servers of one side can do. */
export const partitionSideAbilityOf = (
  { protocol, scenario, world }: ClaimCluster,
  side: readonly NodeId[],
): PartitionSideAbility => {
  const live = side.map((id) => world.node(id)).filter(({ status }) => status === 'up');
  const states = live.map(({ state }) => state);
  const part = underRules(protocol, scenario, [], world.nowMicros).describePart(
    live.length,
    world.servers.length,
    states,
  );
  return {
    nodes: live.map(({ id }) => id),
    phrase: formatSideStatusAsPredicate(part.text),
    unableTo: part.unableTo ?? null,
    isAble: part.able !== false,
    needsPartition: part.needsPartition === true,
  };
};

/** Turns a side's status label, which may lack a verb, into a predicate: `available` becomes `is available`. */
export const formatSideStatusAsPredicate = (text: string): string =>
  text.replace(/^no /, 'has no ').replace(/^((un)?available)/, 'is $1');

/** Returns the `key=value` that all of the servers show, or null. */
const sharedValue = ({ protocol, world }: ClaimCluster, nodes: readonly NodeId[], key: string) => {
  const values = nodes.map((id) => {
    const value = storedValue(nodeDescriptionOf(protocol, world.node(id).state), key);
    return value === null ? null : `${key}=${value}`;
  });
  return new Set(values).size === 1 ? (values[0] ?? null) : null;
};

/**
 * Compares the replicas, giving priority to differences in `key`. Returns null if there are fewer than two replicas.
 */
export const replicaEvidenceOf = (cluster: ClaimCluster, key: string | null) => {
  const { protocol, world } = cluster;
  if (protocol.replicaData === undefined) {
    const values = new ReplicaComparer(protocol).compare(world.servers, key);
    return values && { evidence: { kind: 'values', values, key } as const, conflicts: [] };
  }
  const comparison = compareReplicas(protocol, world.servers, key);
  if (comparison === null) return null;
  const { claim: replicas, conflicts } = comparison;
  const isLog = replicas.kind === 'equal' && ['log', 'chain'].includes(replicas.data);
  const value = isLog && key !== null ? sharedValue(cluster, replicas.nodes, key) : null;
  return { evidence: { kind: 'replicas', replicas, key, value } as const, conflicts };
};

/** Returns evidence that a server is the leader, or undefined if it is not. */
export const leaderEvidenceOf = (
  { protocol, world }: ClaimCluster,
  node: NodeId,
): ClaimEvidence | undefined => {
  const { epoch, leads } = protocol.describeNode(world.node(node).state);
  return leads ? { kind: 'leads', node, epoch } : undefined;
};

/** Returns evidence that a client is waiting for a reply, or undefined if it is not. */
export const clientWaitEvidenceOf = (
  { world }: ClaimCluster,
  client: NodeId,
): ClaimEvidence | undefined => {
  const { open, sequence } = describeClient(world.node(client).state);
  return open === null
    ? undefined
    : { kind: 'waiting', client, operation: operationIdOf({ client, sequence }) };
};

/** Returns whether earlier evidence is still true of the cluster. */
const holds = (evidence: ClaimEvidence, cluster: ClaimCluster): boolean => {
  switch (evidence.kind) {
    case 'replicas':
    case 'values':
      return isSameValue(evidence, replicaEvidenceOf(cluster, evidence.key)?.evidence);
    case 'ability':
      return evidence.sides.every((side) =>
        isSameValue(side, partitionSideAbilityOf(cluster, side.nodes)),
      );
    case 'leads':
      return isSameValue(evidence, leaderEvidenceOf(cluster, evidence.node));
    case 'waiting':
      return isSameValue(evidence, clientWaitEvidenceOf(cluster, evidence.client));
    case 'discarded':
      // The caption about a discarded write is in the past tense, so it stays true.
      return true;
  }
};

/** Returns whether earlier evidence is still true in the world of a run or of its lookahead. */
export const evidenceHoldsIn = (
  evidence: ClaimEvidence,
  { protocol, scenario, world }: Omit<ClaimCluster, 'world'> & { readonly world: WorldView },
): boolean => {
  const node = (id: NodeId) => world.node(id);
  const servers = world.nodeIds
    .filter(isServerId)
    .map(node)
    .filter(({ status }) => status !== 'removed');
  return holds(evidence, {
    protocol,
    scenario,
    world: { node, nowMicros: world.nowMicros, servers },
  });
};
