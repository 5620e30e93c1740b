/**
 * Finds the servers that a client may contact first. A region has many users, and nothing makes them all choose the
 * same one of its nearest servers.
 */

import {
  isRead,
  keyOf,
  type Operation,
  type OperationRecord,
} from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import { traceRequestWait } from '../waits/trace-wait.ts';
import {
  type EntryServer,
  type FailureTrialSetup,
  latencyOf,
  listServersTriedByRequest,
  roundTripBetween,
  sendAndAwaitSuccess,
  startTrialRun,
} from './trial-setup.ts';

/**
 * Keeps one server from each set of interchangeable servers, that is, one for each region. The `special` servers are
 * always kept.
 */
export const selectNonEquivalentServers = (
  { setup }: FailureTrialSetup,
  servers: readonly NodeId[],
  special: readonly (NodeId | null | undefined)[],
): readonly NodeId[] => {
  const kindOf = (id: NodeId) => (special.includes(id) ? id : regionNameOf(setup.regions, id));
  return servers.filter((id, index) => servers.map(kindOf).indexOf(kindOf(id)) === index);
};

/** Whether a server is a master or controller, which stores no data and only redirects. */
export const isRedirectOnlyServer = ({ protocol, world }: Run, id: NodeId): boolean =>
  protocol.replicaData?.(world.node(id).state).length === 0;

/** Keeps the servers that store an operation's key and accept its kind. */
const selectAble = (
  run: Run,
  servers: readonly NodeId[],
  operation: Operation,
): readonly NodeId[] =>
  servers.filter((id) => {
    const { protocol, world } = run;
    const { state } = world.node(id);
    return (
      !isRedirectOnlyServer(run, id) &&
      (protocol.replicasOfKey?.(state, keyOf(operation) ?? '').includes(id) ?? true) &&
      (isRead(operation.kind) || !nodeDescriptionOf(protocol, state).isReadOnly)
    );
  });

/** Lists the equally near servers that a client may contact first, preferring those that can serve its operation. */
export const listNearestServers = (
  { setup }: FailureTrialSetup,
  run: Run,
  client: NodeId,
  operation: Operation,
  reachable: readonly NodeId[],
): readonly NodeId[] => {
  const able = selectAble(run, reachable, operation);
  const servers = able.length > 0 ? able : reachable;
  const trips = servers.map((id) => roundTripBetween(setup, client, id));
  return servers.filter((_, index) => trips[index] === Math.min(...trips));
};

const idleMicrosOf = (run: Run, { id }: OperationRecord): Micros =>
  (traceRequestWait(run, id)?.parts ?? [])
    .filter(({ kind }) => kind === 'timer' || kind === 'other')
    .reduce((sum, { micros }) => sum + micros, 0);

/**
 * Whether a request was answered only after some node had timed out. `usual` is the same request without a failure,
 * whose normal waits for polling or batching are allowed for.
 */
export const wasAnsweredAfterTimeout = (
  trialSetup: FailureTrialSetup,
  run: Run,
  request: OperationRecord,
  usual?: EntryServer,
): boolean => {
  // Use half the timeout as the limit, because a timeout runs from the last heartbeat, which came before the request.
  const limitMicros = trialSetup.timeoutMicros / 2 + 2 * (usual?.idleMicros ?? 0);
  return latencyOf(request) >= limitMicros && idleMicrosOf(run, request) >= limitMicros;
};

/**
 * Lists the servers at which a client's write or read of a key can end up when nothing fails. `asked` says whether the
 * client first contacts one of its nearest servers, or any server.
 */
export const listEntryServers = (
  trialSetup: FailureTrialSetup,
  client: NodeId,
  kind: 'put' | 'get',
  key: string,
  asked: 'nearest' | 'any' = 'nearest',
): readonly EntryServer[] => {
  const name = [client, kind, key, asked].join();
  const cached = trialSetup.entryCache.get(name);
  if (cached) return cached;
  const operation: Operation = kind === 'put' ? { kind, key, value: 'tea' } : { kind, key };
  const run = startTrialRun(trialSetup);
  const contacts =
    asked === 'any'
      ? selectAble(run, trialSetup.servers, operation)
      : listNearestServers(trialSetup, run, client, operation, trialSetup.servers);
  const entries: EntryServer[] = [];
  for (const contact of contacts) {
    const reply = sendAndAwaitSuccess(run, client, operation, trialSetup.patienceMicros, contact);
    if (!reply) break;
    const server = listServersTriedByRequest(run, reply).at(-1) ?? contact;
    if (entries.every((each) => each.server !== server))
      entries.push({
        server,
        latencyMicros: latencyOf(reply),
        idleMicros: idleMicrosOf(run, reply),
      });
  }
  trialSetup.entryCache.set(name, entries);
  return entries;
};

/** Like `selectNonEquivalentServers`, for entries. The first leader is always kept. */
export const selectNonEquivalentEntryServers = (
  trialSetup: FailureTrialSetup,
  entries: readonly EntryServer[],
  special: readonly NodeId[] = [],
): readonly EntryServer[] => {
  const servers = entries.map(({ server }) => server);
  const distinct = selectNonEquivalentServers(trialSetup, servers, [trialSetup.leader, ...special]);
  return entries.filter(({ server }) => distinct.includes(server));
};
