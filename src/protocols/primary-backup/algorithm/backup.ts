import {
  type EventBase,
  type EventOf,
  executeRead,
  executeWrite,
  isReadOperation,
  keysOf,
  type NodeId,
  sampleValue,
  split,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { applyEntries, type Entry, epochMarker, Log, type Store } from './log.ts';
import {
  checksQuorum,
  type FromPrimary,
  type Node,
  type PrimaryBackup,
  type ShippedEntry,
  usesElections,
  usesPolling,
  usesPull,
} from './state.ts';

/**
 * Restarts the failure timeout. It is staggered by rank in the fixed order, and randomised for
 * elections so that candidates rarely compete. Backups do not time out under an operator or a
 * controller.
 */
export const resetFailureTimeout = (node: Node): void => {
  const { state, id, parameters } = node;
  const { failover, failureTimeout } = parameters;
  if (!state.appointed && (failover === 'manual' || failover === 'controller'))
    return node.cancelTimer('failureTimeout');
  const size = state.order.length;
  // The primary itself comes last.
  const distance = ((state.order.indexOf(id) - ((state.epoch - 1) % size) - 1 + size) % size) + 1;
  const wait = usesElections(node)
    ? ([failureTimeout, 2 * failureTimeout] as const)
    : distance * failureTimeout;
  node.setTimer('failureTimeout', state.appointed ? 0 : wait);
};

const schedulePoll = (node: Node): void => {
  if (usesPolling(node)) node.setTimer('pullDue', node.parameters.pullInterval);
};

/** Starts a backup's timers. The controller leaves this role at once. */
export const awaitPrimary = (node: Node): void => {
  if (node.role === 'backup' && node.state.controller === node.id)
    return node.setTimer('failureTimeout', 0);
  resetFailureTimeout(node);
  schedulePoll(node);
};

/** Drops a log that belongs to another history than the primary's, as Redis's full resynchronisation does. */
const adoptHistory = (node: Node, from: NodeId, replicationId: number): void => {
  const { state } = node;
  if (state.store.values.size > 0) note(node, 'resynchronise', { from });
  state.replicationId = replicationId;
  state.log = new Log();
  state.store = state.log.store();
  state.stable = 0;
  state.matched = 0;
};

/** Adopts the sender as the primary, along with its epoch. */
const follow = (node: Node, { from, message }: FromPrimary): void => {
  const { appointed, followed, primary, votes } = node.state;
  const { epoch, replicationId = 0 } = message;
  if (replicationId !== node.state.replicationId) adoptHistory(node, from, replicationId);
  if (node.parameters.preVote) node.state.primaryHeardAtMicros = node.now;
  if (node.state.preVotes.length > 0) node.state.preVotes = [];
  if (followed === epoch && primary === from && !appointed && votes.length === 0) return;
  const { state } = node;
  if (followed !== epoch) state.matched = 0;
  state.epoch = Math.max(state.epoch, epoch);
  state.primary = from;
  state.appointed = false;
  state.followed = epoch;
  state.votes = [];
};

/** Requests the entries after `index`, or a snapshot. */
const fetchAfter = (node: Node, index: number, whole = false): void => {
  const { followed: epoch, log, primary } = node.state;
  const lastEpoch = log.epochAt(index);
  if (primary !== null) node.send(primary, { type: 'fetch', epoch, index, lastEpoch, whole });
};

/** Acknowledges stored entries. In pull mode the next fetch is the acknowledgement. */
const sendAck = (node: Node): void => {
  const { followed: epoch, log, matched: index, primary } = node.state;
  if (usesPull(node)) {
    fetchAfter(node, log.length);
    schedulePoll(node);
  } else if (node.parameters.acknowledge !== 'none' && primary !== null) {
    node.send(primary, { type: 'acknowledge', epoch, index });
  }
};

/** Polls the primary for new entries. */
export const pull = (node: Node): void => {
  if (node.state.followed !== 0) fetchAfter(node, node.state.log.length);
  schedulePoll(node);
};

/** Adopts the primary's commit index, up to the last entry known to match its log. */
const learnCommitIndex = (node: Node, stable: number): void => {
  const { state, parameters } = node;
  const known = Math.max(state.stable, Math.min(stable, state.matched));
  const log = state.log.compact(parameters.logKept, known);
  if (known !== state.stable) node.state.stable = known;
  if (log !== state.log) node.state.log = log;
};

const acknowledgeHeartbeat = (node: Node, { from, message: { epoch } }: FromPrimary): void =>
  node.send(from, { type: 'heartbeatAck', epoch, index: node.state.matched });

/** Resets the failure timeout and fetches any missing entries. */
export const acceptHeartbeat = (node: Node, event: EventOf<PrimaryBackup, 'heartbeat'>): void => {
  const { lastEpoch, lastIndex, stable } = event.message;
  follow(node, event);
  const { log, matched } = node.state;
  const logsMatch = log.length === lastIndex && log.epochAt(lastIndex) === lastEpoch;
  if (logsMatch && matched !== lastIndex) node.state.matched = lastIndex;
  learnCommitIndex(node, stable);
  resetFailureTimeout(node);
  if (checksQuorum(node)) acknowledgeHeartbeat(node, event);
  if (usesPolling(node)) return;
  if (node.state.matched < lastIndex) fetchAfter(node, node.state.log.length);
  else if (node.state.controller !== null) acknowledgeHeartbeat(node, event);
  // An acknowledgement may have been lost: the primary still waits for one.
  else if (stable < lastIndex) sendAck(node);
};

/** Returns the first index at which the shipped entries conflict with the log, or null. */
const firstConflict = (
  log: Log,
  { entries, previousIndex }: EventOf<PrimaryBackup, 'replicate'>['message'],
): number | null => {
  const length = log.length;
  const first = previousIndex + 1;
  const position = entries.findIndex(
    ({ epoch }, at) => first + at <= length && log.epochAt(first + at) !== epoch,
  );
  return position < 0 ? null : first + position;
};

/** Executes shipped entries in order, using the primary's results where they are included. */
const executeEntries = (
  store: Store,
  entries: readonly ShippedEntry[],
  firstIndex: number,
  { now, random }: EventBase,
): readonly Entry[] => {
  let reached = store;
  return entries.map(({ command, epoch, execution }, position) => {
    if (command === null) return epochMarker(epoch);
    const { operation } = command;
    const sample = sampleValue(operation, { now, random: split(random, position) });
    const { changes, result } = execution ?? executeWrite(reached.values, operation, sample);
    const entry: Entry = { epoch, command, changes, result };
    if (position < entries.length - 1)
      reached = applyEntries(reached, [entry], firstIndex + position);
    return entry;
  });
};

const noteDiscarded = (
  node: Node,
  gone: readonly Entry[],
  { from, message }: FromPrimary,
): void => {
  if (gone.length > 0) note(node, 'discard', { entries: gone, from, epoch: message.epoch });
};

/**
 * Appends the primary's entries, discarding conflicting ones. If the preceding entry is missing or
 * differs, fetches from an earlier index instead.
 */
export const appendEntries = (node: Node, event: EventOf<PrimaryBackup, 'replicate'>): void => {
  const { state } = node;
  const { message } = event;
  const { entries, previousEpoch, previousIndex } = message;
  follow(node, event);
  resetFailureTimeout(node);
  const { log } = state;
  const length = log.length;
  if (previousIndex > length) {
    note(node, 'fetch-gap', { previousIndex, length });
    return fetchAfter(node, length);
  }
  const discards = node.ruleEnabled('primary-backup/discard-on-return');
  if (discards && log.epochAt(previousIndex) !== previousEpoch) {
    note(node, 'fetch-conflict', { own: log.epochAt(previousIndex), previousEpoch });
    return fetchAfter(node, Math.min(previousIndex - 1, log.endOfEpoch(previousEpoch)));
  }
  const conflict = discards ? firstConflict(log, message) : null;
  if (conflict !== null && conflict <= log.base) return fetchAfter(node, conflict - 1, true);

  const kept = conflict === null ? log : log.truncate(conflict - 1);
  const keptLength = kept.length;
  const store = conflict === null ? state.store : kept.store();
  const fromHere = entries.slice(keptLength - previousIndex);
  const added = executeEntries(store, fromHere, keptLength + 1, event);
  state.log = added.length === 0 && conflict === null ? log : kept.append(...added);
  state.store = applyEntries(store, added, keptLength + 1);
  state.stable = Math.min(state.stable, keptLength);
  state.matched = Math.max(state.matched, previousIndex + entries.length);
  learnCommitIndex(node, message.stable);
  // Fetching again after a duplicate would multiply the outstanding requests.
  if (!usesPull(node) || added.length > 0 || conflict !== null) sendAck(node);
  if (conflict !== null) noteDiscarded(node, log.after(conflict - 1), event);
  else if (added.length > 0) note(node, 'store', { entries: added, from: event.from });
};

/** Installs a snapshot unless the log already covers it. */
export const installSnapshot = (node: Node, event: EventOf<PrimaryBackup, 'wholeState'>): void => {
  const { state } = node;
  const { agreesUntil, history, lastIndex, sessions, stable, values } = event.message;
  follow(node, event);
  resetFailureTimeout(node);
  const { log } = state;
  const length = log.length;
  const keepsAll = !node.ruleEnabled('primary-backup/discard-on-return') && agreesUntil < length;
  // `matched` is lost in a crash, so the log itself must show whether the snapshot is stale.
  const isStale = length > lastIndex && log.epochAt(lastIndex) === event.message.epoch;
  if (state.matched >= lastIndex || isStale || keepsAll) return;
  state.store = { values: new Map(values), sessions: new Map(sessions) };
  state.log = new Log(lastIndex, state.store, log.entries.truncate(0), history);
  state.stable = Math.min(stable, lastIndex);
  state.matched = lastIndex;
  sendAck(node);
  const gone = log.after(Math.max(agreesUntil, log.base));
  noteDiscarded(node, gone, event);
  if (gone.length === 0 && lastIndex > length)
    note(node, 'install-snapshot', { index: lastIndex, from: event.from });
};

/** Redirects a client to the primary (Pb3). With backup reads, or that rule off, a backup serves reads itself. */
export const redirectToPrimary = (
  node: Node,
  { message: { operation, request } }: EventOf<PrimaryBackup, 'request'>,
): void => {
  const { primary, store } = node.state;
  const { backupReads } = node.parameters;
  const mayAnswer = backupReads
    ? node.state.controller !== node.id
    : node.role === 'backup' && !node.ruleEnabled('primary-backup/only-primary-serves');
  if (!mayAnswer || !isReadOperation(operation)) {
    note(node, 'redirect');
    return node.reply(request, { kind: 'redirect', to: primary === node.id ? null : primary });
  }
  const result = executeRead(store.values, operation);
  note(node, backupReads ? 'serve-backup-read' : 'read-at-backup', {
    keys: keysOf(operation),
    result,
  });
  node.reply(request, { kind: 'ok', result });
};
