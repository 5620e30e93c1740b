import { guarantorOf } from '../../check/run/guarantees.ts';
import { formatServers } from '../../kit/presentation/words.ts';
import { formatUserWrite } from '../../protocols/families/stores/fates.ts';
import { precedesRequest } from '../../protocols/families/stores/judge-read.ts';
import { keyOf, type OperationRecord } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { ClusterView, Fate } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';
import {
  copiesInFlight,
  copiesWrittenByRequest,
  isCopyFromRequest,
  storedCopiesOf,
} from '../cluster/copies.ts';
import { replacesWholeValue, updatesOneKey } from '../cluster/updates.ts';

/**
 * Returns a function that tests whether some stored copies include a request's write. If another request wrote the same
 * thing, only a copy that names its request counts.
 */
const findsWrite = (protocol: Protocol, request: OperationRecord, { requests }: ClusterView) => {
  const hasTwin = requests.some(
    ({ id, operation }) => id !== request.id && isSameValue(operation, request.operation),
  );
  const copies = hasTwin ? [] : copiesWrittenByRequest(protocol, request.operation);
  return (found: readonly Copy[]): boolean =>
    found.some((copy) => isCopyFromRequest({ copies, request }, copy));
};

/**
 * Whether a write that is now overwritten had reached a surviving server, or had been replaced there before its holders
 * were destroyed. Its destruction then lost nothing.
 */
const wasPassedOn = (
  protocol: Protocol,
  request: OperationRecord,
  cluster: ClusterView,
  holders: readonly NodeId[],
): boolean => {
  const later = (cluster.history?.() ?? cluster.requests).filter(
    (each) =>
      each.id !== request.id &&
      replacesWholeValue(each) &&
      keyOf(each.operation) === keyOf(request.operation) &&
      !precedesRequest(each, request),
  );
  if (later.length === 0) return false;
  const events = [...(cluster.events?.() ?? [])];
  const { index = Number.POSITIVE_INFINITY } =
    events.findLast(
      (each) =>
        each.kind === 'intervention' &&
        isDestruction(each.entry.intervention) &&
        holders.includes(each.entry.intervention.node),
    ) ?? {};
  const tests = [
    request,
    ...later.filter((each) => each.invokedByEvent < index && precedesRequest(request, each)),
  ].map((each) => findsWrite(protocol, each, cluster));
  const survivors = cluster.servers.flatMap(({ id, isDestroyed }) => (isDestroyed ? [] : id));
  return events.some(
    ({ after, before, node }) =>
      after !== null &&
      after !== before &&
      survivors.includes(node ?? '') &&
      tests.some((test) => test(storedCopiesOf(protocol, after).copies)),
  );
};

/**
 * Returns a clause saying that the protocol's guarantee assumes surviving disks. Returns null if the protocol does not
 * guarantee durability.
 */
export const describeDiskAssumption = (
  protocol: Protocol,
  { world }: ClusterView,
): string | null => {
  const { self }: { self?: Pick<MonitorSetup, 'parameters'> } = Object(
    world.node('n1').state.context,
  );
  const owner = /^[\w-]+$/.test(protocol.title) ? protocol.title : 'the protocol';
  return guarantorOf(protocol, 'no-lost-writes', self?.parameters ?? {}) === null
    ? null
    : `${owner}’s guarantee assumes surviving disks`;
};

/**
 * Corrects a request's fate (what has become of it) for destroyed servers, because a protocol treats a server's last
 * state as still being on its disk. A write that no surviving server and no message has is lost, or discarded if it was
 * never acknowledged.
 */
export const correctFateForDestroyedServers = (
  protocol: Protocol,
  request: OperationRecord,
  fate: Fate,
  cluster: ClusterView,
): Fate => {
  const { servers, world } = cluster;
  const destroyed = servers.flatMap(({ id, isDestroyed }) => (isDestroyed ? id : []));
  if (destroyed.length === 0 || !updatesOneKey(request) || fate.effect === 'refused') return fate;
  const survives = (id: NodeId): boolean => !destroyed.includes(id);
  const includesWrite = findsWrite(protocol, request, cluster);
  const holders = servers.flatMap(({ id }) =>
    fate.holders?.includes(id) ||
    includesWrite(storedCopiesOf(protocol, world.node(id).state).copies)
      ? id
      : [],
  );
  const gone = (fate.nodes ?? []).filter((id) => !survives(id) && holders.includes(id));
  const kept: Fate = {
    ...fate,
    holders: fate.holders?.filter(survives) ?? null,
    missing: fate.missing?.filter(survives) ?? [],
    ...(gone.length > 0 && {
      text: `${fate.text} The ${gone.length > 1 ? 'copies' : 'copy'} on ${formatServers(gone)} ${gone.length > 1 ? 'are' : 'is'} destroyed.`,
    }),
  };
  if (holders.length === 0 || holders.some(survives) || request.outcome === 'open') return kept;
  const isInFlight = world
    .messages()
    .some(
      (each) =>
        each.diesAtMicros === null &&
        isServerId(each.to) &&
        survives(each.to) &&
        includesWrite(copiesInFlight({ protocol, operations: cluster.requests }, each)),
    );
  if (isInFlight) return fate;
  if (wasPassedOn(protocol, request, cluster, holders)) return kept;
  const cause = `its only ${holders.length > 1 ? 'copies were' : 'copy was'} destroyed with ${formatServers(holders)}`;
  const assumption = describeDiskAssumption(protocol, cluster);
  const write = formatUserWrite(request);
  const loss = { cause, holders: [], nodes: holders, value: request.id, mentionsReply: true };
  return request.outcome === 'ok'
    ? {
        ...loss,
        kind: 'destroyed',
        effect: 'lost',
        label: 'Lost',
        text: `${write} was acknowledged, but is lost: ${cause}${assumption ? `, and ${assumption}` : ''}.`,
      }
    : {
        ...loss,
        kind: 'destroyed',
        effect: 'discarded',
        label: 'Discarded',
        text: `${write} was never acknowledged, and ${cause}.`,
      };
};
