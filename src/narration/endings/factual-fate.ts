import { operationCopies } from '../../kit/copies/copy.ts';
import { formatList, formatServers } from '../../kit/presentation/words.ts';
import { precedesRequest } from '../../protocols/families/stores/judge-read.ts';
import { isRead, keysOf, type OperationRecord } from '../../sim/clients/operation.ts';
import { operationIdOf } from '../../sim/data/identifiers.ts';
import type { ClusterView, Fate } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ReplicaLog } from '../../sim/protocol/replica-data.ts';
import { copiesInMessage, isCopyFromRequest, storedCopiesOf } from '../cluster/copies.ts';
import { defaultRequestFate } from './plain-fate.ts';

const mayContain = (log: ReplicaLog, { id }: OperationRecord): boolean => {
  for (let index = log.length; index > 0; index--) {
    const entry = log.entryAt(index);
    if (entry === undefined) return true;
    if (log.describe(entry).commands?.some(({ request }) => operationIdOf(request) === id))
      return true;
  }
  return false;
};

const isInNoLog = (
  { replicaData }: Protocol,
  request: OperationRecord,
  { servers, world }: ClusterView,
): boolean =>
  servers.every(({ id }) =>
    replicaData?.(world.node(id).state).some(
      (data) => data.kind === 'log' && !mayContain(data, request),
    ),
  );

/** Lists the writes of a transaction that no server has, unless another request may have overwritten them. */
const findMissingWrites = (
  protocol: Protocol,
  request: OperationRecord,
  { history, requests, servers, world }: ClusterView,
): readonly string[] => {
  const stored = servers.flatMap(({ id }) => storedCopiesOf(protocol, world.node(id).state).copies);
  const otherKeys = (history?.() ?? requests).flatMap(({ id, operation }) =>
    id === request.id || isRead(operation.kind) ? [] : keysOf(operation),
  );
  return operationCopies({ operation: request.operation })
    .filter(({ key = '', value }) => value !== null && !otherKeys.includes(key))
    .filter(
      (write) =>
        !stored.some(
          (copy) => copy.key === write.key && isCopyFromRequest({ copies: [write], request }, copy),
        ),
    )
    .map(({ label }) => label);
};

const hasEqualWrite = (request: OperationRecord, { requests }: ClusterView): boolean => {
  const idsOf = ({ operation }: OperationRecord) =>
    operationCopies({ operation }).map(({ id }) => id);
  return requests.some(
    (other) => other.id !== request.id && idsOf(other).some((id) => idsOf(request).includes(id)),
  );
};

/** Finds the servers that have received a write, but still keep an older write that had completed before it began. */
const findOlderKept = (protocol: Protocol, request: OperationRecord, cluster: ClusterView) => {
  const [written] = operationCopies({ operation: request.operation });
  const older = cluster.requests
    .filter((other) => precedesRequest(other, request))
    .flatMap(({ operation }) => operationCopies({ operation }))
    .filter(({ id, key }) => key === written?.key && id !== written?.id);
  const isNewer = ({ invokedByEvent, operation }: OperationRecord): boolean =>
    invokedByEvent > request.invokedByEvent &&
    operationCopies({ operation }).some(({ id }) => older.some((each) => each.id === id));
  if (older.length === 0 || cluster.requests.some(isNewer)) return [];
  const receivers = [...(cluster.events?.() ?? [])].flatMap((record) =>
    record.kind === 'deliver' &&
    record.operation === request.id &&
    copiesInMessage(protocol, record.message.message, request.operation).some(
      ({ id }) => id === written?.id,
    )
      ? record.node
      : [],
  );
  return cluster.running.flatMap(({ id: node }) => {
    const { copies } = storedCopiesOf(protocol, cluster.world.node(node).state);
    const kept = copies.find(
      ({ id, place }) => place.kind === 'key' && older.some((each) => each.id === id),
    );
    return kept && receivers.includes(node) && copies.every(({ id }) => id !== written?.id)
      ? { node, label: kept.label }
      : [];
  });
};

/**
 * Returns a write's fate (what has become of it) under a changed algorithm, judged from the servers' copies because a
 * reply proves nothing there. Returns null if `defaultRequestFate` is already right.
 */
export const requestFateInChangedAlgorithm = (
  protocol: Protocol,
  request: OperationRecord,
  cluster: ClusterView,
): Fate | null => {
  const { operation, outcome, result } = request;
  if (isRead(operation.kind)) return null;
  const plain = {
    ...defaultRequestFate(protocol, request, cluster, {
      isReported: () => false,
      originOf: () => undefined,
    }),
    mentionsReply: true,
  };
  if (operation.kind === 'propose' && result?.kind === 'value' && result.value !== operation.value)
    return { ...plain, effect: 'refused', label: 'Other value' };
  if (operation.kind === 'propose' && plain.holders?.length) {
    // List either the learners or the acceptors, but not both, because a server that has learned one value may have
    // accepted another.
    const learners = plain.holders.filter((id) =>
      storedCopiesOf(protocol, cluster.world.node(id).state).copies.some(
        ({ state, value }) => state === 'applied' && value === operation.value,
      ),
    );
    return learners.length > 0
      ? { ...plain, label: 'Learned', holders: learners }
      : { ...plain, label: 'Accepted' };
  }
  if (outcome === 'ok' && operation.kind === 'put' && isInNoLog(protocol, request, cluster)) {
    const text = `${plain.text.slice(0, -1)}, but no server’s log has it.`;
    return { ...plain, kind: 'lost', effect: 'lost', label: 'Lost', holders: [], text };
  }
  const kept =
    outcome === 'ok' && operation.kind === 'put' ? findOlderKept(protocol, request, cluster) : [];
  if (kept.length > 0) {
    const nodes = kept.map(({ node }) => node);
    const older = formatList([...new Set(kept.map(({ label }) => label))]);
    return {
      ...plain,
      kind: 'discarded',
      effect: 'discarded',
      label: 'Discarded',
      keepsCopies: true,
      nodes,
      text: `${plain.text.slice(0, -1)}, but ${formatServers(nodes)} received it and kept the older ${older}.`,
    };
  }
  // Applied values do not name their request, so if another request wrote the same value, it is unknown whether this
  // one took effect.
  if (
    operation.kind === 'transaction' &&
    plain.effect === 'pending' &&
    hasEqualWrite(request, cluster)
  )
    return { ...plain, label: outcome === 'open' ? 'In progress' : 'Unfinished', holders: null };
  if (operation.kind !== 'transaction' || plain.effect !== 'done') return null;
  const missing = findMissingWrites(protocol, request, cluster);
  if (missing.length === 0)
    return { ...plain, label: outcome === 'ok' ? 'Acknowledged' : 'Stored' };
  const text = `${plain.text} No server has ${formatList(missing)}.`;
  return { ...plain, kind: 'partial', effect: 'inconsistent', label: 'Writes missing', text };
};
