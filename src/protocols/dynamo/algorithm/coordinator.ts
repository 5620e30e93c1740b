import {
  type EventOf,
  foundAll,
  type NodeId,
  type Operation,
  type OperationOutcome,
  operationIdOf,
  type RequestId,
  unlessChosen,
  withEntry,
  withoutEntry,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { isReachable, isRead, progressOf, quorumSize, replicasFor, targetsFor } from './quorum.ts';
import {
  type Dynamo,
  localCopy,
  type Node,
  type Request,
  schemeOf,
  store,
  storeHint,
  type Target,
} from './replica.ts';
import {
  applyWrite,
  clientValues,
  countOf,
  covers,
  digestOf,
  emptyItem,
  type Item,
  includes,
  isSameDot,
  mergeItems,
  type VersionVector,
  without,
} from './versions.ts';

/** The number of retries before a coordinator abandons a request. */
const MAX_RETRIES = 5;
const setRequest = (node: Node, request: Request): void => {
  node.state.requests = withEntry(node.state.requests, operationIdOf(request.request), request);
};

/** Sets the timer to the earliest deadline of any pending request. */
export const scheduleTimeout = (node: Node): void => {
  const due = [...node.state.requests.values()].map(({ dueMicros }) => dueMicros);
  if (due.length > 0) node.setTimer('answersDue', Math.max(1, Math.min(...due) - node.now));
};

/** Removes a pending request. */
export const endRequest = (node: Node, { request }: Pick<Request, 'request'>): void => {
  node.state.requests = withoutEntry(node.state.requests, operationIdOf(request));
  if (node.state.requests.size > 0) return;
  node.cancelTimer('answersDue');
  node.become('replica');
};

/** Sends the read or write to the targets. The coordinator accesses its own copy directly. */
export const contact = (node: Node, request: Request, targets: readonly Target[]): Request => {
  const { answered, dot, item, operation, phase } = request;
  const { key } = operation;
  const name = operationIdOf(request.request);
  const alone = item.versions.filter((version) => isSameDot(version.dot, dot));
  const isWhole = node.ruleEnabled('dynamo/send-siblings') || alone.length === 0;
  const sent = isWhole ? item : { ...item, versions: alone };
  for (const { hintFor, server } of targets) {
    if (server === node.id) continue;
    if (phase === 'read') node.send(server, { type: 'read', operation: name, key });
    else node.send(server, { type: 'write', operation: name, key, item: sent, hintFor });
  }
  const own = targets.find(({ server }) => server === node.id);
  if (own === undefined) return request;
  if (phase === 'write') storeAt(node, own, key, item);
  const stored = phase === 'write' ? item : localCopy(node.state, key, schemeOf(node));
  return {
    ...request,
    item: mergeItems(item, stored, schemeOf(node)),
    answered: withEntry(answered, node.id, digestOf(stored)),
  };
};

/** Stores an item as a replica, or as a hint for another node. */
export const storeAt = (
  node: Node,
  { hintFor }: Pick<Target, 'hintFor'>,
  key: string,
  item: Item,
): void => (hintFor === null ? store(node, key, item) : storeHint(node, hintFor, key, item));

interface ClientRequest {
  readonly request: RequestId;
  readonly operation: Operation;
  readonly token?: unknown;
}

/** Whether a server outside the preference list coordinates this write. It keeps no copy, so it forwards a retry. */
const coordinatesWithoutCopy = (node: Node, { client, sequence }: RequestId): boolean =>
  node.parameters.coordinator === 'any' &&
  schemeOf(node) === 'lww' &&
  node.state.taken.get(client) !== sequence;

/** Starts a request. Any node coordinates a read, but a write goes to one of the first N reachable nodes. */
export const startRequest = (
  node: Node,
  asked: ClientRequest,
  via: NodeId | null,
  roundsLeft = MAX_RETRIES,
): void => {
  const { operation, request } = asked;
  if (!('key' in operation) || node.state.requests.has(operationIdOf(request))) return;
  const { key } = operation;
  const targets = targetsFor(node, key);
  const pending: Request = {
    request,
    operation,
    via,
    roundsLeft,
    phase: 'forward',
    asked: targets,
    context: (asked.token ?? {}) as VersionVector, // only servers issue tokens
    answered: new Map(),
    item: emptyItem,
    dot: null,
    isAnswered: false,
    dueMicros: node.now + node.parameters.answerWithin,
  };
  node.become('coordinator');
  if (isRead(pending)) read(node, pending);
  else if (targets.some(({ server }) => server === node.id)) write(node, pending);
  else if (coordinatesWithoutCopy(node, request)) write(node, pending);
  else forward(node, pending);
  scheduleTimeout(node);
};

/** Forwards a write to the first reachable node on the preference list (section 4.5). */
const forward = (node: Node, pending: Request): void => {
  const { asked, context, operation, request } = pending;
  const to = asked.find(({ server }) => isReachable(node, server)) ?? asked[0];
  if (to === undefined) return;
  note(node, 'forward', { client: request.client, key: operation.key, to: to.server });
  node.send(to.server, { type: 'forward', request, operation, token: context });
  // Allow for the coordinator's own timeouts.
  const dueMicros = node.now + 3 * node.parameters.answerWithin;
  setRequest(node, { ...pending, asked: [to], dueMicros });
};

/** Implements get() of section 4.5, preferring the local copy. */
const read = (node: Node, pending: Request): void => {
  const { R, readFrom } = node.parameters;
  const inTurn = pending.asked.toSorted(
    (a, b) => Number(b.server === node.id) - Number(a.server === node.id),
  );
  const reachableFirst = (a: Target, b: Target): number =>
    Number(isReachable(node, b.server)) - Number(isReachable(node, a.server));
  const asked = readFrom === 'all' ? inTurn : inTurn.toSorted(reachableFirst).slice(0, R);
  advance(node, contact(node, { ...pending, phase: 'read', asked }, asked));
};

/** Whether the node still has every write of a key that it coordinated. A fallback node deletes them after handoff. */
const holdsOwnWrites = (node: Node, key: string, { known }: Item): boolean =>
  replicasFor(node, key).includes(node.id) ||
  covers(known, { [node.state.name]: [node.state.counts.get(key) ?? 0] });

/** Implements put() of section 4.5: creates a version, stores it and replicates it. */
const write = (node: Node, pending: Request): void => {
  const { context, operation, request } = pending;
  const { counts, name, taken } = node.state;
  const { key } = operation;
  const { client, sequence } = request;
  const last = taken.get(client) ?? 0;
  if (last > sequence) return endRequest(node, pending); // the client no longer waits for it
  const before = localCopy(node.state, key, schemeOf(node));
  // A retry replicates the version of the first attempt, unless that is no longer here.
  if (last === sequence && holdsOwnWrites(node, key, before)) {
    note(node, 'recognise-retry', { key, item: before });
    return replicate(node, { ...pending, item: before });
  }
  const count =
    1 + Math.max(counts.get(key) ?? 0, countOf(before.known, name), countOf(context, name));
  const seen = Math.max(0, ...before.versions.map(({ time }) => time + 1));
  const version = {
    dot: { by: name, count },
    value: operation.kind === 'put' ? operation.value : null,
    time: node.ruleEnabled('dynamo/stamp-after-seen') ? Math.max(node.now, seen) : node.now,
  };
  const item = unlessChosen(node.state, 'write', applyWrite)(
    before,
    version,
    context,
    schemeOf(node),
  );
  node.state.taken = withEntry(taken, client, sequence);
  node.state.counts = withEntry(counts, key, count);
  // A replica stores the counter with its copy. Without a copy it must be forced, or a restart would reuse the dot.
  if (pending.asked.every(({ server }) => server !== node.id)) node.persist();
  const replaced = before.versions.length - item.versions.length + 1;
  const written = { request, client, key, item, dot: version.dot };
  if (!item.versions.includes(version)) note(node, 'discard-write', written);
  else if (replaced > 1) note(node, 'siblings-settled', { ...written, replaced });
  else note(node, 'create-version', written);
  replicate(node, { ...pending, item, dot: version.dot });
};

const replicate = (node: Node, pending: Request): void =>
  advance(node, contact(node, { ...pending, phase: 'write' }, pending.asked));

/** Sends an outcome to the client, through the forwarding node if there is one. */
export const reply = (
  node: Node,
  { request, via }: Pick<Request, 'request' | 'via'>,
  outcome: OperationOutcome,
  token?: unknown,
): void =>
  via === null
    ? node.reply(request, outcome, token)
    : node.send(via, { type: 'forwardReply', request, outcome, token });

/** Replies to the client, including the causal context for its next write. */
const replyToClient = (node: Node, request: Request): Request => {
  const { context, dot, item } = request;
  const progress = progressOf(node, request);
  if (isRead(request)) {
    reply(node, request, foundAll(clientValues(item)), item.known);
    note(node, item.versions.length > 1 ? 'siblings-read' : 'return-value', progress);
  } else {
    const unseen = item.versions.flatMap((version) =>
      isSameDot(version.dot, dot) || includes(context, version.dot) ? [] : version.dot,
    );
    reply(node, request, { kind: 'ok', result: { kind: 'done' } }, without(item.known, unseen));
    note(node, 'acknowledge', progress);
  }
  const ended = { ...request, isAnswered: true };
  node.state.ended = ended;
  return ended;
};

/** Returns the targets whose replies differ from the merged result. */
const staleTargets = ({ answered, asked, item }: Request): readonly Target[] =>
  asked.filter(({ server }) => (answered.get(server) ?? digestOf(item)) !== digestOf(item));

/** Replies to the client once the request has a quorum. */
export const advance = (node: Node, request: Request): void => {
  const { answered, asked, isAnswered, phase } = request;
  const have = asked.filter(({ server }) => answered.has(server)).length;
  const needed = quorumSize(request, node.parameters, node.peers.length + 1);
  if (isAnswered) return waitOrEnd(node, request);
  if (unlessChosen(node.state, 'wait', have < needed)) {
    note(node, 'await-quorum', progressOf(node, request));
    return waitOrEnd(node, request);
  }
  const stale =
    phase === 'read' && node.parameters.readRepair === 'before' ? staleTargets(request) : [];
  if (stale.length === 0) return waitOrEnd(node, replyToClient(node, request));
  note(node, 'repair-first', {
    pending: request,
    key: request.operation.key,
    servers: stale.map(({ server }) => server),
  });
  const upToDate = [...answered].filter(([, mark]) => mark === digestOf(request.item));
  const writing: Request = { ...request, phase: 'write', answered: new Map(upToDate) };
  advance(node, contact(node, writing, stale));
};

const waitOrEnd = (node: Node, request: Request): void => {
  if (request.asked.every(({ server }) => request.answered.has(server)))
    repairAndEnd(node, request);
  else setRequest(node, request);
};

/** Ends a request. After a read, it first sends the newest versions to stale replicas (section 5). */
export const repairAndEnd = (node: Node, request: Request): void => {
  const { isAnswered, item, operation, phase } = request;
  if (phase === 'read' && isAnswered && node.parameters.readRepair === 'after') {
    const stale = staleTargets(request).filter(({ hintFor }) => hintFor === null);
    for (const { server } of stale)
      if (server === node.id) store(node, operation.key, item);
      else node.send(server, { type: 'repair', key: operation.key, item });
    if (stale.length > 0)
      note(node, 'read-repaired', {
        key: operation.key,
        servers: stale.map(({ server }) => server),
      });
  }
  endRequest(node, request);
};

/** Merges a replica's versions into a pending read. */
export const onReadReply = (node: Node, { from, message }: EventOf<Dynamo, 'readReply'>): void => {
  const request = node.state.requests.get(message.operation);
  if (request?.phase !== 'read') return;
  const answered = withEntry(request.answered, from, digestOf(message.item));
  const merge = unlessChosen(node.state, 'merge-replies', mergeItems);
  const item = merge(request.item, message.item, schemeOf(node));
  advance(node, { ...request, answered, item });
};

/** Counts an acknowledgement towards the write quorum. */
export const onWriteAck = (node: Node, { from, message }: EventOf<Dynamo, 'writeAck'>): void => {
  const request = node.state.requests.get(message.operation);
  if (request?.phase !== 'write') return;
  advance(node, {
    ...request,
    answered: withEntry(request.answered, from, digestOf(request.item)),
  });
};

/** Relays the outcome of a forwarded write. */
export const onForwardReply = (node: Node, { message }: EventOf<Dynamo, 'forwardReply'>): void => {
  const { outcome, request, token } = message;
  const forwarded = node.state.requests.get(operationIdOf(request));
  if (forwarded?.phase !== 'forward') return;
  reply(node, forwarded, outcome, token);
  endRequest(node, forwarded);
};
