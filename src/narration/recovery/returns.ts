import {
  compareReplicas,
  type ReplicaClaim,
  type ReplicaComparison,
  type ReplicaStatus,
} from '../../check/replicas/comparison.ts';
import { formatList, formatServers } from '../../kit/presentation/words.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeView, WorldView } from '../../sim/protocol/world-view.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { formatLogPosition } from '../outcomes/replica-sentences.ts';
import { replicatedItemsOf, writesHeldBy } from './holdings.ts';

type ReplicaStatuses = ReadonlyMap<NodeId, ReplicaStatus>;

/**
 * The cluster just after an action. `nodes` lists the servers that are recovering then, after a restart, resume or
 * heal.
 */
export interface RecoveringServers {
  readonly nodes: readonly NodeId[];
  /** Those of `nodes` that were down or paused, rather than cut off. */
  readonly restarted: readonly NodeId[];
  /** True if the action itself restarts, resumes or reconnects a server. */
  readonly isRepair: boolean;
  /**
   * True if servers store different shards. Agreement between replicas then does not show that a server has lost
   * nothing.
   */
  readonly isSharded: boolean;
  readonly running: readonly NodeView[];
  readonly statuses: ReplicaStatuses;
}

const serversOf = (world: WorldView): readonly NodeView[] =>
  world.nodeIds.filter(isServerId).map((id) => world.node(id));

/** Compares a world's replicas. Null if there are not two that the protocol can compare. */
export const replicaComparisonOf = (
  protocol: Protocol,
  world: WorldView,
): ReplicaComparison | null => compareReplicas(protocol, serversOf(world));

const restarts = ({ entry: { intervention: action } }: InterventionRecord, id: NodeId): boolean =>
  (action.kind === 'restart' || action.kind === 'resume') && action.node === id;

const reconnects = ({ entry: { intervention: action } }: InterventionRecord): boolean =>
  action.kind === 'mend' ? [action.from, action.to].every(isServerId) : action.kind === 'heal';

/**
 * Returns the servers that lack a stored item that another server has. Used for protocols without `replicaData`, whose
 * replicas cannot be compared.
 */
const findLacking = (protocol: Protocol, servers: readonly NodeView[]): readonly NodeView[] => {
  const held = servers.map(({ state }) => replicatedItemsOf(protocol, state).map(({ id }) => id));
  const { size } = new Set(held.flat());
  return servers.filter((_, index) => new Set(held[index]).size < size);
};

/**
 * Finds the servers that the last action has brought back, and those that the action before it brought back and that
 * are still out of date.
 */
export const recoveringServersOf = (
  { interventions, protocol }: Run,
  fromEvent: number,
  world: WorldView,
): RecoveringServers => {
  const done = interventions.filter(({ index, skipped }) => index < fromEvent && !skipped);
  const sinceMicros = done.findLast(({ atMicros }) => atMicros < world.nowMicros)?.atMicros ?? 0;
  const recent = done.filter(({ atMicros }) => atMicros >= sinceMicros);
  const running = serversOf(world).filter(({ behaviour, status }) => status === 'up' && !behaviour);
  const statuses: ReplicaStatuses = replicaComparisonOf(protocol, world)?.statuses ?? new Map();
  const epochOf = ({ state }: NodeView): number => nodeDescriptionOf(protocol, state).epoch ?? 0;
  const latestEpoch = Math.max(...running.map(epochOf));
  const lacking =
    protocol.replicaData || !recent.some(reconnects) ? [] : findLacking(protocol, running);
  const outdated = running
    .filter(
      (server) =>
        (statuses.get(server.id) ?? 'current') !== 'current' ||
        lacking.includes(server) ||
        epochOf(server) < latestEpoch,
    )
    .map(({ id }) => id);
  const restarted = running
    .map(({ id }) => id)
    .filter((id) =>
      recent.some(
        (each) =>
          restarts(each, id) && (each.atMicros === world.nowMicros || outdated.includes(id)),
      ),
    );
  const nodes = [...new Set([...restarted, ...(recent.some(reconnects) ? outdated : [])])];
  const isRepair = recent.some(
    (each) =>
      each.atMicros === world.nowMicros &&
      (reconnects(each) || restarted.some((id) => restarts(each, id))),
  );
  const isSharded = running.some(({ state }) =>
    protocol.replicaData?.(state).some((data) => data.kind === 'decisions' && data.isPartial),
  );
  return { nodes, restarted, isSharded, isRepair, running, statuses };
};

const SENTENCES = {
  'caught-up': (nodes) => `${formatServers(nodes, 'has', 'have')} caught up.`,
  reconciled: (nodes) =>
    `${formatServers(nodes, 'now agrees with the other replicas', 'now agree')}.`,
  'up-to-date': (nodes) =>
    `${formatServers(nodes, 'is back, and lacks', 'are back, and lack')} no data that a running replica has.`,
  'still-behind': (nodes, lack) =>
    `${formatServers(nodes, 'does', 'do')} not catch up, and ${lack}.`,
  uninformed: (nodes) =>
    `${formatServers(nodes, 'lacks no data, but does', 'lack no data, but do')} not know how much of it is committed.`,
  'in-conflict': (nodes) =>
    `${formatServers(nodes, 'has a history that conflicts with another replica’s', 'each have a history that conflicts with another replica’s')}.`,
} satisfies Record<string, (nodes: readonly NodeId[], lack: string) => string>;

const kindOf = (
  id: NodeId,
  recovery: RecoveringServers,
  now: ReplicaStatus,
  uninformed: readonly NodeId[],
): keyof typeof SENTENCES | null => {
  if (now !== 'current' && !recovery.isRepair) return null;
  if (uninformed.includes(id)) return 'uninformed';
  if (now !== 'current') return now === 'behind' ? 'still-behind' : 'in-conflict';
  const before = recovery.statuses.get(id) ?? 'behind';
  if (before !== 'current') return before === 'behind' ? 'caught-up' : 'reconciled';
  return recovery.isRepair && !recovery.isSharded && recovery.restarted.includes(id)
    ? 'up-to-date'
    : null;
};

const describeLack = (claim: ReplicaClaim, nodes: readonly NodeId[]): string => {
  const unnamed = 'data that another replica has';
  const [lacks, has] = nodes.length > 1 ? ['still lack', 'have'] : ['still lacks', 'has'];
  if (
    claim.kind !== 'behind' ||
    claim.lacks === 'commit' ||
    nodes.some((id) => !claim.nodes.includes(id))
  )
    return `${lacks} ${unnamed}`;
  const { labels, position } = claim;
  if (position.kind === 'log')
    return `${lacks} the log from ${formatLogPosition(position)} onwards`;
  if (position.kind !== 'decisions') return `${lacks} ${formatList(labels) || unnamed}`;
  const { name, verb } = position;
  // Say “has not learned” instead of “lacks”, because a server can store a value without knowing that it was decided.
  return name && verb === 'learn' ? `${has} not learned ${name}` : `${lacks} ${name || unnamed}`;
};

/**
 * Whether a server that was not recovering has rolled back: its log is now shorter than its committed log was at the
 * repair.
 */
export const hasRolledBack = (
  { nodes, running }: RecoveringServers,
  protocol: Protocol,
  world: WorldView,
): boolean =>
  running.some(
    ({ id, state }) =>
      !nodes.includes(id) &&
      nodeDescriptionOf(protocol, world.node(id).state).logLength <
        nodeDescriptionOf(protocol, state).committedLength,
  );

/**
 * Returns a “because” clause if none of `nodes` can reach an up-to-date replica. Otherwise returns the empty string.
 */
const describeIsolation = (
  nodes: readonly NodeId[],
  statuses: ReplicaStatuses,
  { reachableFrom, running }: ClusterView,
): string => {
  const ahead = running.map(({ id }) => id).filter((id) => statuses.get(id) === 'current');
  const isCutOff = nodes.every((id) => !reachableFrom(id).some((each) => ahead.includes(each)));
  return isCutOff && ahead.length > 0
    ? `, because ${nodes.length > 1 ? 'they' : 'it'} cannot reach ${formatServers(ahead)}`
    : '';
};

/**
 * Whether a server that differs from the others has really missed data. It has not if it lacks only no-op log entries,
 * or only a decision on a request that it answered itself.
 */
const hasMissedData = (protocol: Protocol, cluster: ClusterView, id: NodeId): boolean => {
  const { state } = cluster.world.node(id);
  const kinds = protocol.replicaData?.(state).map(({ kind }) => kind) ?? [];
  if (kinds.includes('decisions') && !kinds.includes('log'))
    return !cluster.requests.some((each) => updatesOneKey(each) && each.answeredBy === id);
  const own = writesHeldBy(protocol, state);
  return (
    !kinds.includes('log') ||
    cluster.running.some((other) =>
      [...writesHeldBy(protocol, cluster.world.node(other.id).state)].some(
        (each) => !own.has(each),
      ),
    )
  );
};

/** Returns claims (statements for a caption) that say whether the recovering servers have caught up. */
export const describeCatchUp = (
  protocol: Protocol,
  recovery: RecoveringServers,
  { claim, statuses, uninformed }: ReplicaComparison,
  cluster: ClusterView,
): readonly CaptionClaim[] =>
  Object.entries(SENTENCES).flatMap(([kind, format]) => {
    const nodes = [...statuses]
      .filter(
        ([id, now]) =>
          recovery.nodes.includes(id) && kindOf(id, recovery, now, uninformed) === kind,
      )
      .map(([id]) => id)
      .filter((id) => kind !== 'still-behind' || hasMissedData(protocol, cluster, id));
    return nodes.length === 0
      ? []
      : {
          source: 'recovery',
          kind,
          isDirect: kind === 'uninformed',
          nodes,
          harm: kind === 'in-conflict' ? 'divergence' : null,
          text: format(
            nodes,
            describeLack(claim, nodes) + describeIsolation(nodes, statuses, cluster),
          ),
        };
  });
