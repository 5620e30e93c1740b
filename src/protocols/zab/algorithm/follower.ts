import { note } from '../teaching/notes.ts';
import { deliverUpTo } from './delivery.ts';
import { commonPrefixLength, lastZxid } from './history.ts';
import { type Node, type On, prefixOf, type Server } from './state.ts';

/** Sends the follower's message for its current phase, and repeats it each tick until broadcast begins. */
export const reportToLeader = (node: Node): void => {
  const { acceptedEpoch: epoch, currentEpoch, history, phase, promisedTo, vote } = node.state;
  const { leader } = vote;
  if (phase === 'broadcast') return node.cancelTimer('tick');
  if (phase === 'connecting') node.send(leader, { type: 'cepoch', epoch });
  else if (phase === 'discovery')
    node.send(leader, {
      type: 'ackEpoch',
      epoch,
      currentEpoch,
      history,
      isPromise: promisedTo === leader,
    });
  else node.send(leader, { type: 'ackLeader', ...prefixOf(node.state) });
  node.setTimer('tick', node.parameters.tickTime);
};

const enterPhase = (node: Node, phase: Server['phase']): void => {
  node.state.phase = phase;
  node.setTimer('syncTimeout', node.parameters.syncLimit);
  reportToLeader(node);
};

/** Reports that the leader has been silent for `syncLimit`. */
export const noteSilentLeader = (node: Node): void => note(node, 'suspect-leader', node.state.vote);

// Phase 1: discovery

/** Reports the last promised epoch to the prospective leader. */
export const startFollowing = (node: Node): void => {
  node.cancelTimer('finalize');
  enterPhase(node, 'connecting');
};

/** Promises to ignore earlier epochs, and reports the follower's history. */
export const promiseEpoch = (node: Node, { from, message: { epoch } }: On<'newEpoch'>): void => {
  const { state } = node;
  if (epoch < state.acceptedEpoch && node.ruleEnabled('zab/promise-epoch'))
    return note(node, 'ignore-old-epoch', { epoch, acceptedEpoch: state.acceptedEpoch });
  if (epoch !== state.acceptedEpoch) state.promisedTo = from;
  state.acceptedEpoch = epoch;
  enterPhase(node, 'discovery');
  if (!node.ruleEnabled('zab/epoch-with-history')) state.currentEpoch = epoch;
  note(node, 'promise', { epoch, from });
};

// Phase 2: synchronisation

/** Adopts the leader's history and epoch in one disk write. */
export const adoptHistory = (node: Node, { from, message }: On<'newLeader'>): void => {
  const { state } = node;
  const { after, epoch, transactions } = message;
  const { history } = state;
  if (after > history.length) return;
  // A delayed NEWLEADER from an earlier connection must not erase proposals acknowledged since.
  const isAhead =
    lastZxid(history).epoch === epoch && history.length >= after + transactions.length;
  if (!isAhead) state.history = history.truncate(after).append(...transactions);
  state.currentEpoch = epoch;
  enterPhase(node, 'synchronisation');
  const kept = commonPrefixLength(history, state.history);
  const added = state.history.length - kept;
  if (kept < history.length && history.last !== undefined)
    note(node, 'truncated', { from, count: history.length - kept, last: history.last });
  if (added > 0) note(node, 'caught-up', { from, count: added });
  note(node, 'accept-leader', { from, epoch });
};

/** Delivers the committed history and starts serving clients. */
export const startBroadcast = (node: Node, { message }: On<'commitLeader'>): void => {
  enterPhase(node, 'broadcast');
  note(node, 'start-broadcast');
  deliverUpTo(node, message.length);
};

// Phase 3: broadcast

/** Logs and acknowledges proposals, in order. */
export const logProposals = (
  node: Node,
  { from, message: { after, transactions } }: On<'propose'>,
): void => {
  const { state } = node;
  if (after > state.history.length && node.ruleEnabled('zab/accept-in-order'))
    return note(node, 'ignore-gap', { after, length: state.history.length });
  const added = transactions.slice(Math.max(0, state.history.length - after));
  if (added.length === 0) return;
  state.history = state.history.append(...added);
  node.send(from, { type: 'ack', ...prefixOf(state) });
  note(node, 'acknowledge', lastZxid(state.history));
};

/** Delivers the committed transactions. */
export const deliverCommitted = (node: Node, { message }: On<'commit'>): void =>
  deliverUpTo(node, message.length);

/** Answers the leader's heartbeat. */
export const answerPing = (node: Node, { from, message }: On<'ping'>): void => {
  const { length } = node.state.history;
  node.setTimer('syncTimeout', node.parameters.syncLimit);
  node.send(from, {
    type: 'pong',
    epoch: message.epoch,
    length,
    isBehind: length < message.length,
  });
  deliverUpTo(node, message.committed);
};
