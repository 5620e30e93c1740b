import { describeVersions } from '../../check/replicas/compare-versions.ts';
import {
  type ComparedServer,
  compareReplicas,
  ofKind,
  type ReplicaComparison,
  type ReplicaStatus,
  readReplicas,
} from '../../check/replicas/comparison.ts';
import type { ReplicaConflict } from '../../check/replicas/difference.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesInFlight, storedCopiesOf } from './copies.ts';
import { usualMessageDelayOf } from './delay.ts';
import { nodeDescriptionOf } from './descriptions.ts';
import { upstreamServersOf } from './relays.ts';

/**
 * In a cluster with more servers than this, no server is tagged as behind or in conflict. Differences are normal there,
 * and the colours of the values show them.
 */
export const MAX_SERVERS_WITH_REPLICA_TAGS = 12;
/**
 * An update counts as still in transit for this many message delays. In a larger cluster it gets one delay for each
 * server, as it needs in a chain.
 */
const MIN_DELAYS = 4;

/** Returns the servers with the states that they had before any updates that may still be in transit. */
const rewind = (run: Run, servers: readonly ComparedServer[]): readonly ComparedServer[] => {
  const transitMicros = Math.max(MIN_DELAYS, servers.length) * usualMessageDelayOf(run.scenario);
  const firstEvent = run.events.countUntil(run.nowMicros - transitMicros);
  const recent = [...run.records.between(firstEvent, run.eventCount)];
  return servers.map((server) => ({
    ...server,
    state: recent.find(({ before, node }) => node === server.id && before)?.before ?? server.state,
  }));
};

/**
 * Returns a version of the protocol whose logs are compared by their entries alone, since a server may not learn of a
 * commit until the next heartbeat.
 */
const ignoringCommits = (protocol: Protocol): Pick<Protocol, 'replicaData'> => ({
  replicaData: (state) =>
    (protocol.replicaData?.(state) ?? []).map((data) =>
      'committedLength' in data ? { ...data, committedLength: 0 } : data,
    ),
});

type Comparing = Pick<Protocol, 'replicaData'>;

const lacksUpdate = (protocol: Comparing, server: ComparedServer, other: ComparedServer): boolean =>
  compareReplicas(protocol, [server, other])?.statuses.get(server.id) === 'behind';

/**
 * Returns whether `other` has all of `server`'s updates, and more. If each lacks an update that the other has, neither
 * is behind.
 */
const isDominated = (
  protocol: Protocol,
  server: ComparedServer,
  other: ComparedServer,
): boolean => {
  // Pass only `replicaData`, so that membership is ignored. Membership concerns the whole cluster, and not a pair of
  // servers.
  const replicaData: Protocol['replicaData'] = (state) => protocol.replicaData?.(state) ?? [];
  const statuses = compareReplicas({ replicaData }, [server, other])?.statuses;
  return statuses?.get(server.id) === 'behind' && statuses.get(other.id) === 'current';
};

/**
 * Returns whether messages in flight will bring `server` everything that it lacks compared with the servers `ahead`,
 * however slow the messages are and however many relays remain.
 */
const isOnItsWay = (
  run: Run,
  server: ComparedServer,
  ahead: readonly ComparedServer[],
): boolean => {
  const { protocol, world } = run;
  const inFlight = world
    .messages()
    .filter(({ from, to }) => isServerId(from) && !world.isCut(from, to));
  const own = storedCopiesOf(protocol, server.state);
  const isAmong = (copies: readonly Copy[], id: string): boolean =>
    copies.some((copy) => copy.id === id || copy.contains?.includes(id));
  const missing = ahead
    .flatMap(({ state }) => storedCopiesOf(protocol, state).copies)
    .filter(
      ({ isVariable, place }) =>
        !isVariable && (place.kind !== 'key' || own.ownsKey?.(place.key) !== false),
    )
    .filter(({ id }) => !isAmong(own.copies, id));
  // A server that has every value can lack only a decision, so look for a commit message on its way.
  if (missing.length === 0)
    return inFlight.some(
      ({ message, to }) =>
        to === server.id && protocol.describeMessage(message).family === 'commit',
    );
  const willHold = (id: string, key: string | null): boolean => {
    if (isAmong(own.copies, id)) return true;
    // Exclude relays that already have the update, because they do not pass on a second copy.
    const upstream = upstreamServersOf(
      run,
      server.id,
      key,
      (relay) => !isAmong(storedCopiesOf(protocol, world.node(relay).state).copies, id),
    );
    return inFlight.some(
      (message) => upstream.has(message.to) && isAmong(copiesInFlight(run, message), id),
    );
  };
  return missing.every(({ contains, id, place }) => {
    const key = place.kind === 'key' ? place.key : null;
    return willHold(id, key) || (contains?.length && contains.every((part) => willHold(part, key)));
  });
};

/** Leaves out the conflicts between concurrent states that merge, such as counters. */
export const withoutMergeableConflicts = (
  conflicts: readonly ReplicaConflict[],
  protocol: Protocol,
  servers: readonly ComparedServer[],
): readonly ReplicaConflict[] => {
  if (conflicts.length === 0) return conflicts;
  const stores = ofKind(readReplicas(protocol, servers), 'versions');
  return conflicts.filter(
    ({ position }) =>
      !stores.some(({ data }) =>
        describeVersions(data, position.name).some(({ isMerged }) => isMerged),
      ),
  );
};

/** Whether a server lacks only bookkeeping, such as a new leader's no-op. */
const lacksOnlyNoOps = (
  protocol: Protocol,
  server: ComparedServer,
  ahead: readonly ComparedServer[],
): boolean => {
  const held = new Set(storedCopiesOf(protocol, server.state).copies.map(({ id }) => id));
  const lacked = ahead
    .flatMap(({ state }) => storedCopiesOf(protocol, state).copies)
    .filter(({ id }) => !held.has(id));
  return (
    lacked.length > 0 && lacked.every(({ place, value }) => value === null && place.kind !== 'key')
  );
};

/** Whether a server keeps only logs, and has committed no more of each than `other`. */
const hasCommittedNoMore = (
  protocol: Protocol,
  server: ComparedServer,
  other: ComparedServer,
): boolean => {
  const logs = ofKind(readReplicas(protocol, [other]), 'log');
  return readReplicas(protocol, [server]).every(
    ({ data: own }) =>
      own.kind === 'log' &&
      logs.some(
        ({ data }) => data.name === own.name && own.committedLength <= data.committedLength,
      ),
  );
};

/**
 * Compares the replicas for the stage's “behind” and “conflict” tags. A server is behind only if another server has all
 * its updates and one more, which is overdue or cannot reach it. During Play, a missing no-op does not count.
 * Concurrent states that merge, such as counters, are not in conflict.
 */
export const compareReplicasForTags = (
  run: Run,
  servers: readonly ComparedServer[],
  isPlaying = false,
): ReplicaComparison | null => {
  const { protocol, world } = run;
  const comparison = compareReplicas(protocol, servers);
  if (comparison === null || comparison.claim.kind === 'equal') return comparison;
  const conflicts = withoutMergeableConflicts(comparison.conflicts, protocol, servers);
  if (servers.length > MAX_SERVERS_WITH_REPLICA_TAGS)
    return { ...comparison, conflicts, statuses: new Map() };
  const compared = servers.filter(({ id }) => comparison.statuses.has(id));
  const earlier = rewind(run, compared);
  const epochOf = ({ state }: ComparedServer): number =>
    nodeDescriptionOf(protocol, state).epoch ?? 0;
  const isBehind = (server: ComparedServer): boolean => {
    const epoch = Math.max(
      ...compared.filter(({ id }) => !world.isCut(id, server.id)).map(epochOf),
    );
    // A server is not behind for lacking what a deposed leader, or a chain's old head, failed to commit.
    const isDeposed = (other: ComparedServer): boolean =>
      epochOf(other) < epoch && hasCommittedNoMore(protocol, other, server);
    const ahead = compared.filter(
      (other) => isDominated(protocol, server, other) && !isDeposed(other),
    );
    if (ahead.length === 0 || (isPlaying && lacksOnlyNoOps(protocol, server, ahead))) return false;
    if (server.status === 'paused' || ahead.every(({ id }) => world.isCut(id, server.id)))
      return true;
    // Consider only the servers that are furthest ahead, since the others cannot bring this server fully up to date.
    const foremost = ahead.filter(
      (one) => !ahead.some((other) => isDominated(protocol, one, other)),
    );
    if (foremost.every(({ id }) => world.isCut(id, server.id)))
      return !isOnItsWay(run, server, foremost);
    const overdue = earlier.filter(
      (other) =>
        ahead.some(({ id }) => id === other.id) &&
        lacksUpdate(ignoringCommits(protocol), server, other),
    );
    return overdue.length > 0 && !isOnItsWay(run, server, overdue);
  };
  const statuses = compared.map((server): [NodeId, ReplicaStatus] => {
    const status = comparison.statuses.get(server.id);
    if (status === 'conflict' && conflicts.length > 0) return [server.id, status];
    const isTagged = status !== 'current' && isBehind(server);
    return [server.id, isTagged ? 'behind' : 'current'];
  });
  return { ...comparison, conflicts, statuses: new Map(statuses) };
};
