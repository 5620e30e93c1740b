import {
  answerFromSession,
  applyToStore,
  type CommandReply,
  type EventOf,
  including,
  isRead,
  isSameRequest,
  isStaleRequest,
  type KeyValueOperation,
  type NodeId,
  execute as perform,
  type Store,
  withEntry,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import {
  type Assignment,
  type Checkpoint,
  digestOf,
  digestOfStore,
  isValidPrePrepare,
  type PrePrepare,
  type Prepare,
  primaryOf,
  type Request,
  signed,
} from './certificates.ts';
import {
  type Executed,
  highWaterMark,
  isPrimary,
  lowWaterMark,
  type Node,
  type Pbft,
  type State,
  type Votes,
} from './replica.ts';

/* Castro and Liskov, OSDI 1999: the client (§4.1), the normal case (§4.2), checkpoints (§4.3). */

// ---- Requests (§4.1) ---------------------------------------------------------------------------

export const onRequest = (node: Node, { message }: EventOf<Pbft, 'request'>): void => {
  const { request } = message;
  const { store } = node.state;
  const known = node.ruleEnabled('pbft/once') ? answerFromSession(store, request) : null;
  if (known !== null) {
    node.reply(request, { kind: 'ok', result: known.result });
    return note(node, 'resend-reply', request);
  }
  if (isStaleRequest(store, request)) return;
  const clientRequest = { operation: message.operation as KeyValueOperation, request }; // `serves` admits no other operations
  if (tryReadOnly(node, clientRequest)) return;
  trackRequest(node, clientRequest);
  if (node.role !== 'normal' || isPrimary(node)) return;
  relay(node, [clientRequest]);
  note(node, 'relay-request');
};

/**
 * Handles a read without ordering it, and returns whether it did. A retransmission means that the
 * client lacks 2f + 1 matching replies, so it is ordered like a write (§5.1).
 */
const tryReadOnly = (node: Node, clientRequest: NonNullable<Request>): boolean => {
  const { client, sequence } = clientRequest.request;
  const { executed, reads, repliedUpTo } = node.state;
  if (!node.parameters.readOnly || !isRead(clientRequest.operation.kind)) return false;
  if (reads.get(client)?.clientRequest.request.sequence === sequence) return false;
  const minExecuted = Math.max(executed, repliedUpTo, lowWaterMark(node.state));
  node.state.reads = withEntry(reads, client, { clientRequest, minExecuted, isAnswered: false });
  answerReads(node);
  return true;
};

/** Answers the read-only requests whose prerequisites have been executed. */
export const answerReads = (node: Node): void => {
  const { executed, reads, store } = node.state;
  for (const [client, read] of reads) {
    if (read.isAnswered || read.minExecuted > executed) continue;
    const { operation, request } = read.clientRequest;
    node.state.reads = withEntry(node.state.reads, client, { ...read, isAnswered: true });
    node.reply(request, { kind: 'ok', result: perform(store.values, operation).result });
    note(node, 'answer-read', { request: read.clientRequest, number: executed });
  }
};

export const onRelay = (node: Node, { message: { request } }: EventOf<Pbft, 'relay'>): void =>
  trackRequest(node, request);

/** Forwards client requests to the primary. */
export const relay = (node: Node, requests: readonly NonNullable<Request>[]): void => {
  const primary = primaryOf(node.state.group, node.state.view);
  for (const request of requests) node.send(primary, { type: 'relay', request });
};

/** A replica that restarts during a view change is in the normal role until its first timer fires. */
const isViewActive = ({ role, state }: Node): boolean =>
  role === 'normal' && state.entered === state.view;

/** Records a pending request. The primary orders it; a backup starts its timer. */
const trackRequest = (node: Node, request: NonNullable<Request>): void => {
  const { store, waiting } = node.state;
  if (
    waiting.some((each) => isSameRequest(each.request, request.request)) ||
    (node.ruleEnabled('pbft/once') && answerFromSession(store, request.request) !== null) ||
    isStaleRequest(store, request.request)
  )
    return;
  node.state.waiting = [...waiting, request];
  if (!isViewActive(node)) return;
  if (isPrimary(node)) orderWaiting(node);
  else if (waiting.length === 0) resetRequestTimer(node);
};

/** Returns the current timeout, which doubles with each failed view (§4.5.2). */
export const currentTimeoutMicros = (node: Node): number => {
  const doublings = Math.min(Math.max(0, node.state.failures - 1), MAX_DOUBLINGS);
  const times = node.ruleEnabled('pbft/double-timeout') ? 2 ** doublings : 1;
  return node.parameters.viewChangeTimeout * times;
};
/** Only keeps the timeout a safe integer: even 1 ms doubles to more than nine hours. */
const MAX_DOUBLINGS = 25;

/** A backup's timer runs while it waits for a request to be executed (§4.4). */
export const resetRequestTimer = (node: Node): void => {
  if (node.state.waiting.length === 0 || isPrimary(node)) node.cancelTimer('viewChangeTimeout');
  else node.setTimer('viewChangeTimeout', currentTimeoutMicros(node));
};

// ---- The three phases (§4.2) -------------------------------------------------------------------

/** Pre-prepare: assigns sequence numbers to pending requests, up to the high-water mark. */
export const orderWaiting = (node: Node): void => {
  if (node.state.mode !== 'slow') orderNow(node);
};
export const orderNow = (node: Node): void => {
  const { state, id } = node;
  const { view } = state;
  const current = [...state.log.values()].filter(({ order }) => order.of.view === view);
  let number = Math.max(
    state.executed,
    lowWaterMark(state),
    ...current.map(({ order }) => order.of.number),
  );
  for (const request of state.waiting) {
    const digest = digestOf(request);
    if (current.some(({ order: { of } }) => of.digest === digest && of.number > state.executed))
      continue;
    number += 1;
    if (node.ruleEnabled('pbft/watermarks') && number > highWaterMark(node)) return;
    const order = signed(id, { phase: 'pre-prepare', view, number, digest } as const);
    const ordered: PrePrepare = { order, request };
    logPrePrepare(node, ordered);
    node.sendAll(state.group.replicas, { type: 'prePrepare', ...ordered });
    note(node, 'pre-prepare', { request, number, view });
  }
};

/** Logs a PRE-PREPARE, keeping any prepared certificate from an earlier view. */
export const logPrePrepare = ({ state }: Node, ordered: PrePrepare): void => {
  const { number } = ordered.order.of;
  const prepared = state.log.get(number)?.prepared ?? null;
  state.log = withEntry(state.log, number, { ...ordered, prepared });
};

/** Prepare: a backup accepts at most one request per view and sequence number. */
export const onPrePrepare = (node: Node, { message }: EventOf<Pbft, 'prePrepare'>): void => {
  const { executed, group, log, view } = node.state;
  const low = lowWaterMark(node.state);
  const { of } = message.order;
  if (!isViewActive(node) || of.view !== view) return note(node, 'ignore-other-view');
  if (isPrimary(node) || !isValidPrePrepare(group, message)) return;
  const known = log.get(of.number)?.order.of;
  if (known?.view === view) {
    // A restart keeps the entry but loses its timer.
    const isPending = known.digest === of.digest && of.number > executed;
    if (isPending && message.request !== null) trackRequest(node, message.request);
    return note(node, 'ignore-second-order', of);
  }
  const high = highWaterMark(node);
  const isBetween = of.number > low && of.number <= high;
  if (!isBetween && node.ruleEnabled('pbft/watermarks'))
    return note(node, 'outside-water-marks', { number: of.number, low, high });
  const { order, request } = message;
  sendPrepare(node, { order, request });
  if (request !== null) trackRequest(node, request);
  note(node, 'prepare', { request, number: of.number });
};

/** Logs a PRE-PREPARE and broadcasts the matching PREPARE. */
export const sendPrepare = (node: Node, ordered: PrePrepare): void => {
  const { view, number, digest } = ordered.order.of;
  logPrePrepare(node, ordered);
  const vote = signed(node.id, { phase: 'prepare', view, number, digest } as const);
  node.sendAll(node.state.group.replicas, { type: 'prepare', vote });
  countPrepare(node, vote);
  commitIfPrepared(node, number);
};

const assignmentKey = ({ digest, number, view }: Assignment): string =>
  `${view}/${number}/${digest}`;
export const votesFor = (
  { votes }: Pick<State, 'votes'>,
  { digest, number, view }: Assignment,
): Votes =>
  votes.get(assignmentKey({ view, number, digest })) ?? {
    assignment: { view, number, digest },
    prepares: [],
    commits: [],
  };

/** Whether a vote is for an earlier view or at or below the low-water mark. */
const isObsolete = ({ state }: Node, { number, view }: Assignment): boolean =>
  view < state.view || number <= lowWaterMark(state);

export const countPrepare = (node: Node, vote: Prepare): void => {
  const votes = votesFor(node.state, vote.of);
  if (votes.prepares.some(({ signer }) => signer === vote.signer)) return;
  const prepares = [...votes.prepares, vote];
  node.state.votes = withEntry(node.state.votes, assignmentKey(vote.of), { ...votes, prepares });
};
export const countCommit = (node: Node, assignment: Assignment, from: NodeId): void => {
  const votes = votesFor(node.state, assignment);
  const commits = including(votes.commits, from);
  if (commits !== votes.commits)
    node.state.votes = withEntry(node.state.votes, assignmentKey(assignment), {
      ...votes,
      commits,
    });
};

export const onPrepare = (
  node: Node,
  { from, message: { vote } }: EventOf<Pbft, 'prepare'>,
): void => {
  const isBackup = from !== primaryOf(node.state.group, vote.of.view);
  if (vote.signer !== from || !isBackup || isObsolete(node, vote.of)) return;
  countPrepare(node, vote);
  const { digest, number, view } = vote.of;
  const own = node.state.log.get(number)?.order.of;
  if (own?.view === view && own.digest !== digest)
    note(node, 'lie-noticed', { from, number, digest, own: own.digest });
  const have = votesFor(node.state, vote.of).prepares.length;
  if (node.role === 'normal') commitIfPrepared(node, number);
  note(node, 'count-prepare', { have });
};
export const onCommit = (node: Node, { from, message }: EventOf<Pbft, 'commit'>): void => {
  if (isObsolete(node, message)) return;
  countCommit(node, message, from);
  // A restart loses the tally, including the replica's own commit.
  const own = node.state.log.get(message.number)?.prepared?.order.of;
  if (node.incarnation > 0 && own?.view === message.view) countCommit(node, own, node.id);
  const have = votesFor(node.state, message).commits.length;
  if (node.role === 'normal') executeReady(node);
  note(node, 'count-commit', { have });
};

/** Commit: broadcasts COMMIT once the prepared certificate is complete. */
export const commitIfPrepared = (node: Node, number: number): void => {
  const { state, id } = node;
  const entry = state.log.get(number);
  if (entry === undefined || entry.order.of.view !== state.view) return;
  if (entry.prepared?.order.of.view === state.view) return;
  const { order, request } = entry;
  const { prepares } = votesFor(node.state, order.of);
  if (prepares.length < state.group.prepares) return;
  state.log = withEntry(state.log, number, { ...entry, prepared: { order, request, prepares } });
  const { view, digest } = order.of;
  node.sendAll(state.group.replicas, { type: 'commit', view, number, digest });
  countCommit(node, order.of, id);
  note(node, 'prepared', { request, number, prepares, needed: state.group.prepares });
  executeReady(node);
};

/** The paper's committed-local predicate: prepared, with 2f + 1 matching COMMITs. */
const isCommitted = (node: Node, number: number): boolean => {
  const { group, log } = node.state;
  const entry = log.get(number);
  if (entry === undefined || entry.prepared?.order.of.view !== entry.order.of.view) return false;
  return (
    !node.ruleEnabled('pbft/commit-phase') ||
    votesFor(node.state, entry.order.of).commits.length >= group.quorum
  );
};

/** Executes committed requests in sequence order. */
export const executeReady = (node: Node): void => {
  for (;;) {
    const number = node.state.executed + 1;
    const entry = node.state.log.get(number);
    if (entry === undefined || !isCommitted(node, number)) return answerTentatively(node);
    const { commits } = votesFor(node.state, entry.order.of);
    const { request } = entry;
    const { view } = entry.order.of;
    execute(node, { number, view, request });
    const isWrite = request !== null && !isRead(request.operation.kind);
    const data = { request, number, view, commits, quorum: node.state.group.quorum };
    note(node, isWrite ? 'execute-write' : 'execute-without-write', data);
  }
};

/** Replies to a client. Tentative replies prove a commit only if 2f+1 come from one view; view 0 is left implicit. */
const replyInView = (node: Node, { request, result }: CommandReply, view: number): void => {
  const namesView = node.parameters.tentative && view > 0;
  node.reply(request, namesView ? { kind: 'ok', result, view } : { kind: 'ok', result });
};

/** Replies to the next request in sequence as soon as it is prepared (§5.1). */
const answerTentatively = (node: Node): void => {
  const { executed, log, store, tentative, view } = node.state;
  const entry = log.get(executed + 1);
  if (!node.parameters.tentative || entry?.prepared?.order.of.view !== view) return;
  const { request } = entry;
  if (request === null || digestOf(request) === tentative) return;
  node.state.tentative = digestOf(request);
  node.state.repliedUpTo = Math.max(node.state.repliedUpTo, executed + 1);
  const { answer } = applyToStore(store, request, node.ruleEnabled('pbft/once'));
  if (answer !== null) replyInView(node, answer, view);
  note(node, 'execute-tentatively', { request, number: executed + 1 });
};

/** Whether the log holds an executed request as prepared. One learned by state transfer may be missing. */
const isInLog = (
  { state }: Node,
  { number, request }: Pick<Executed, 'number' | 'request'>,
): boolean => state.log.get(number)?.prepared?.order.of.digest === digestOf(request);

/** The minimum number of executed requests retained for lagging replicas. */
const MIN_RETAINED = 12;

/** Executes the next request, replies to its client, and takes a checkpoint if one is due (§4.3). */
export const execute = (node: Node, { number, request, view }: Omit<Executed, 'isFirst'>): void => {
  const { state } = node;
  const { answer, store } =
    request === null
      ? { answer: null, store: state.store }
      : applyToStore(state.store, request, node.ruleEnabled('pbft/once'));
  const isFirst = request === null || store !== state.store;
  const isCheckpoint = number % node.parameters.checkpointInterval === 0;
  const kept = Math.min(state.stable.number, number - MIN_RETAINED);
  state.executed = number;
  state.failures = 0;
  state.store = store;
  state.done = [
    ...state.done.filter((each) => each.number > kept),
    { number, view, request, isFirst },
  ];
  if (isCheckpoint) state.snapshots = withEntry(state.snapshots, number, store);
  // After a restart, read-only requests rely on the disk to show what may have been answered.
  if (node.parameters.readOnly && !isInLog(node, { number, request })) node.persist();
  if (request !== null) {
    const wasAnswered = state.tentative !== null && state.tentative === digestOf(request);
    if (answer !== null && !wasAnswered) replyInView(node, answer, view);
    const { client, sequence } = request.request;
    // A newer request supersedes the client's earlier ones.
    state.waiting = state.waiting.filter(
      (each) => each.request.client !== client || each.request.sequence > sequence,
    );
    if (node.role === 'normal') resetRequestTimer(node);
  }
  if (state.tentative !== null) state.tentative = null;
  if (state.reads.size > 0) answerReads(node);
  if (isCheckpoint) takeCheckpoint(node);
};

// ---- Checkpoints (§4.3) ------------------------------------------------------------------------

/** Returns this replica's signed vote for its state at a checkpoint. */
export const checkpointVote = ({ id }: Node, number: number, store: Store): Checkpoint =>
  signed(id, { phase: 'checkpoint', number, digest: digestOfStore(store) } as const);

const takeCheckpoint = (node: Node): void => {
  const { state } = node;
  const number = state.executed;
  // A vote vouches for this state, so the replica must be able to rebuild it after a crash.
  const previous = number - node.parameters.checkpointInterval;
  if (state.done.some((each) => each.number > previous && !isInLog(node, each))) node.persist();
  const vote = checkpointVote(node, number, state.store);
  node.sendAll(state.group.replicas, { type: 'checkpoint', vote });
  countCheckpoint(node, vote);
};

export const onCheckpoint = (
  node: Node,
  { from, message: { vote } }: EventOf<Pbft, 'checkpoint'>,
): void => {
  if (vote.signer === from && vote.of.number > node.state.stable.number)
    countCheckpoint(node, vote);
};

/** Counts a checkpoint vote. With 2f + 1 matching votes, the checkpoint is stable. */
export const countCheckpoint = (node: Node, vote: Checkpoint): void => {
  const { state } = node;
  const { digest, number } = vote.of;
  const others = (state.checkpoints.get(number) ?? []).filter(
    ({ signer }) => signer !== vote.signer,
  );
  const votes = [...others, vote];
  state.checkpoints = withEntry(state.checkpoints, number, votes);
  const proof = votes.filter((each) => each.of.digest === digest);
  if (proof.length < state.group.quorum) return;
  const store = state.snapshots.get(number);
  if (store === undefined || digestOfStore(store) !== digest) {
    if (proof.length === state.group.quorum && state.executed < number) requestState(node);
    return;
  }
  collectGarbage(node, { number, digest, proof, store });
  note(node, 'stable-checkpoint', { number, have: proof.length, needed: state.group.quorum });
  if (node.role === 'normal' && isPrimary(node)) orderWaiting(node);
};

/** Records a stable checkpoint and discards everything that it covers. */
export const collectGarbage = ({ state }: Node, stable: Node['state']['stable']): void => {
  const after = <Value>(map: ReadonlyMap<number, Value>): ReadonlyMap<number, Value> =>
    new Map([...map].filter(([number]) => number > stable.number));
  state.stable = stable;
  state.log = after(state.log);
  state.checkpoints = after(state.checkpoints);
  state.snapshots = after(state.snapshots);
  state.votes = new Map(
    [...state.votes].filter(([, { assignment }]) => assignment.number > stable.number),
  );
};

/** Asks all replicas for a state transfer. */
export const requestState = (node: Node): void => {
  const { entered: view, executed, group } = node.state;
  node.sendAll(group.replicas, { type: 'status', view, executed });
};
