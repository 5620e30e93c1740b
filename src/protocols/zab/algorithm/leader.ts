import {
  answerFromSession,
  executeWrite,
  including,
  isStaleRequest,
  type NodeId,
  type RequestId,
  type WriteOperation,
  withEntry,
} from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { deliverUpTo } from './delivery.ts';
import { compareVotes } from './election.ts';
import { applyTransaction, commonPrefixLength, type History, lastZxid } from './history.ts';
import { type Node, type On, prefixOf, quorumSize, type View } from './state.ts';

/** The most transactions that one retransmission carries. */
const MAX_BATCH = 64;

/** Includes followers that are still synchronising, which would otherwise miss proposals. */
const followersOf = ({ state }: Node): readonly NodeId[] => [...state.epochAcks.keys()];

// Phase 1: discovery

/** Starts discovery as the prospective leader. */
export const startLeading = (node: Node): void => {
  const { id, state } = node;
  state.phase = 'connecting';
  state.reportedEpochs = withEntry(state.reportedEpochs, id, state.acceptedEpoch);
  node.cancelTimer('tick');
  node.setTimer('syncTimeout', node.parameters.syncLimit);
  proposeEpochIfQuorum(node);
};

/** Records a CEPOCH, which can arrive before this server has finished the election. */
export const recordEpoch = ({ state }: Node, { from, message }: On<'cepoch'>): void => {
  state.reportedEpochs = withEntry(state.reportedEpochs, from, message.epoch);
};

/** Whether a follower has promised a later epoch than this leader's. */
export const hasLaterEpoch = (node: View, { message }: On<'cepoch'>): boolean =>
  message.epoch > node.readonlyState.acceptedEpoch && node.ruleEnabled('zab/promise-epoch');

/** Reports the epoch for which the leader steps down. */
export const noteLaterEpoch = (node: Node, { from, message: { epoch } }: On<'cepoch'>): void =>
  note(node, 'see-later-epoch', {
    id: node.id,
    from,
    epoch,
    acceptedEpoch: node.state.acceptedEpoch,
  });

/** Sends the chosen epoch to a follower that has connected since. */
export const tellLateFollower = (node: Node, { from }: On<'cepoch'>): void =>
  node.send(from, { type: 'newEpoch', epoch: node.state.acceptedEpoch });

/** Proposes an epoch above those of a quorum. */
export const proposeEpochIfQuorum = (node: Node): void => {
  const { id, state } = node;
  const { currentEpoch, history, reportedEpochs } = state;
  if (reportedEpochs.size < quorumSize(state)) return;
  const epoch = Math.max(...reportedEpochs.values()) + 1;
  state.phase = 'discovery';
  state.acceptedEpoch = epoch;
  state.promisedTo = id;
  state.epochAcks = new Map([[id, { currentEpoch, history, isPromise: true }]]);
  node.sendAll([...reportedEpochs.keys()], { type: 'newEpoch', epoch });
  node.setTimer('syncTimeout', node.parameters.syncLimit);
  note(node, 'propose-epoch', { epoch, count: reportedEpochs.size, needed: quorumSize(state) });
  selectHistoryIfQuorum(node);
};

/** Records a follower's promise and history. */
export const recordHistory = ({ state }: Node, { from, message }: On<'ackEpoch'>): void => {
  state.epochAcks = withEntry(state.epochAcks, from, message);
};

/** Adopts the latest history of a quorum, and starts phase 2. */
export const selectHistoryIfQuorum = (node: Node): void => {
  const { id, state } = node;
  const promises = [...state.epochAcks].filter(([, { isPromise }]) => isPromise);
  if (promises.length < quorumSize(state)) return;
  const best = promises
    .map(([leader, { currentEpoch, history }]) => ({
      leader,
      epoch: currentEpoch,
      zxid: lastZxid(history),
      history,
    }))
    .reduce((a, b) => (compareVotes(node, a, b) > 0 ? a : b));
  state.phase = 'synchronisation';
  state.history = best.history;
  state.currentEpoch = state.acceptedEpoch;
  state.acknowledged = new Map([[id, best.history.length]]);
  for (const [follower, { history }] of state.epochAcks)
    if (follower !== id) sendNewLeader(node, follower, history);
  node.setTimer('syncTimeout', node.parameters.syncLimit);
  note(node, 'select-history', { leader: best.leader, epoch: best.epoch, zxid: best.zxid });
  establishIfQuorum(node);
};

// Phase 2: synchronisation

const sendNewLeader = (node: Node, to: NodeId, theirs: History): void => {
  const { currentEpoch: epoch, history } = node.state;
  const after = commonPrefixLength(history, theirs);
  node.send(to, {
    type: 'newLeader',
    epoch,
    after,
    transactions: history.slice(after),
    truncates: after < theirs.length,
  });
};

/** Sends NEWLEADER to a follower that has promised after the history was selected. */
export const synchroniseLateFollower = (node: Node, { from, message }: On<'ackEpoch'>): void =>
  sendNewLeader(node, from, message.history);

/** Lets a follower start delivering after broadcast has begun. */
export const admitLateFollower = (node: Node, { from }: On<'ackLeader'>): void =>
  node.send(from, { type: 'commitLeader', ...prefixOf(node.state, node.state.delivered) });

/** Commits the history that a quorum has acknowledged, and starts phase 3. */
export const establishIfQuorum = (node: Node): void => {
  const { state } = node;
  const [count, needed] = [state.acknowledged.size, quorumSize(state)];
  if (count < needed) return;
  note(node, 'established', { epoch: state.currentEpoch, count, needed });
  const outdated = state.store;
  state.phase = 'broadcast';
  deliverUpTo(node, state.history.length);
  state.proposedStore = node.ruleEnabled('zab/deliver-before-broadcast') ? state.store : outdated;
  node.sendAll([...state.acknowledged.keys()], { type: 'commitLeader', ...prefixOf(state) });
  node.setTimer('tick', node.parameters.tickTime);
};

// Phase 3: broadcast

/** Executes a write and proposes its state change, unless the request is a duplicate. */
export const proposeWrite = (node: Node, request: RequestId, operation: WriteOperation): void => {
  const { id, state } = node;
  const { currentEpoch: epoch, history, proposedStore } = state;
  if (answerFromSession(proposedStore, request) !== null || isStaleRequest(proposedStore, request))
    return;
  const last = lastZxid(history);
  const zxid = { epoch, counter: last.epoch === epoch ? last.counter + 1 : 1 };
  const transaction = {
    zxid,
    request,
    operation,
    ...executeWrite(proposedStore.values, operation, ''),
  };
  state.history = history.append(transaction);
  state.proposedStore = applyTransaction(proposedStore, transaction);
  state.acknowledged = withEntry(state.acknowledged, id, state.history.length);
  node.sendAll(followersOf(node), {
    type: 'propose',
    epoch,
    after: history.length,
    transactions: [transaction],
  });
  note(node, 'propose', transaction);
  commitAcknowledged(node);
};

/** Records a cumulative acknowledgement. In phase 3, commits what a quorum has acknowledged. */
export const recordAck = (
  node: Node,
  { from, message }: On<'ack' | 'ackLeader' | 'pong'>,
): void => {
  const { state } = node;
  state.heard = including(state.heard, from);
  if (message.length <= (state.acknowledged.get(from) ?? -1)) return;
  state.acknowledged = withEntry(state.acknowledged, from, message.length);
  if (state.phase === 'broadcast') commitAcknowledged(node);
};

const commitAcknowledged = (node: Node): void => {
  const { state } = node;
  const needed = quorumSize(state);
  const lengths = [...state.acknowledged.values()].sort((a, b) => b - a);
  const length = lengths[needed - 1] ?? 0;
  if (length <= state.delivered) return;
  const last = state.history.at(length - 1);
  const count = lengths.filter((each) => each >= length).length;
  if (last !== undefined) note(node, 'commit', { last, count, needed });
  node.sendAll(followersOf(node), { type: 'commit', ...prefixOf(state, length) });
  deliverUpTo(node, length);
};

/** Sends a heartbeat, from which followers detect lost proposals and commits. */
export const sendPing = (node: Node): void => {
  const { currentEpoch: epoch, delivered, history } = node.state;
  node.sendAll(followersOf(node), {
    type: 'ping',
    epoch,
    length: history.length,
    committed: delivered,
  });
  node.setTimer('tick', node.parameters.tickTime);
};

/** Retransmits the proposals that a follower has missed. */
export const resendMissed = (node: Node, event: On<'pong'>): void => {
  const { epoch, isBehind, length: after } = event.message;
  if (isBehind)
    node.send(event.from, {
      type: 'propose',
      epoch,
      after,
      transactions: node.state.history.slice(after, after + MAX_BATCH),
    });
};

/** Whether less than a quorum has replied since the last check. */
export const hasLostQuorum = ({ readonlyState: state }: View): boolean =>
  state.heard.length + 1 < quorumSize(state);

/** Reports how many servers have replied. */
export const noteLostQuorum = (node: Node): void => {
  const { id, state } = node;
  note(node, 'lose-quorum', { id, count: state.heard.length + 1, needed: quorumSize(state) });
};

/** Starts the next period in which a quorum must reply. */
export const restartQuorumCheck = (node: Node): void => {
  node.state.heard = [];
  node.setTimer('syncTimeout', node.parameters.syncLimit);
};
