import { formatCount } from '../../kit/internal.ts';
import { deliverUpTo } from './delivery.ts';
import { commonPrefixLength, formatZxid, lastZxid } from './history.ts';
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

// Phase 1: discovery

/** Reports the last promised epoch to the prospective leader. */
export const startFollowing = (node: Node): void => {
  node.cancelTimer('finalize');
  enterPhase(node, 'connecting');
};

/** Promises to ignore earlier epochs, and reports the follower's history. */
export const onNewEpoch = (node: Node, { from, message: { epoch } }: On<'newEpoch'>): void => {
  const { state } = node;
  if (from !== state.vote.leader || state.phase !== 'connecting') return;
  const rule = 'zab/promise-epoch';
  if (epoch < state.acceptedEpoch && node.ruleEnabled(rule))
    return node.note(`ignores epoch ${epoch}: it has promised epoch ${state.acceptedEpoch}`, {
      rule,
    });
  if (epoch !== state.acceptedEpoch) state.promisedTo = from;
  state.acceptedEpoch = epoch;
  enterPhase(node, 'discovery');
  if (!node.ruleEnabled('zab/epoch-with-history')) state.currentEpoch = epoch;
  node.note(`promises to ignore epochs before ${epoch} and sends its history to ${from}`, { rule });
};

// Phase 2: synchronisation

/** Adopts the leader's history and epoch in one disk write. */
export const onNewLeader = (node: Node, { from, message }: On<'newLeader'>): void => {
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
  const section = '§IV, synchronisation';
  if (kept < history.length)
    node.note(
      `discards ${formatCount(history.length - kept, 'proposal')} that ${from} does not have (TRUNC)`,
      { id: 'truncated', section, important: true },
    );
  if (added > 0)
    node.note(`copies ${formatCount(added, 'transaction')} from ${from} (DIFF)`, {
      id: 'caught-up',
      section,
    });
  else node.note(`accepts ${from} as the leader of epoch ${epoch}`, { section });
};

/** Delivers the committed history and starts serving clients. */
export const onCommitLeader = (node: Node, { message }: On<'commitLeader'>): void => {
  enterPhase(node, 'broadcast');
  deliverUpTo(node, message.length);
};

// Phase 3: broadcast

/** Logs and acknowledges proposals, in order. */
export const onPropose = (
  node: Node,
  { from, message: { after, transactions } }: On<'propose'>,
): void => {
  const { state } = node;
  const rule = 'zab/accept-in-order';
  if (after > state.history.length && node.ruleEnabled(rule))
    return node.note('ignores a proposal because an earlier one is missing', { rule });
  const added = transactions.slice(Math.max(0, state.history.length - after));
  if (added.length === 0) return;
  state.history = state.history.append(...added);
  node.send(from, { type: 'ack', ...prefixOf(state) });
  node.note(`logs and acknowledges ${formatZxid(lastZxid(state.history))}`, {
    rule: 'zab/log-before-ack',
  });
};

/** Delivers the committed transactions. */
export const onCommit = (node: Node, { message }: On<'commit'>): void =>
  deliverUpTo(node, message.length);

/** Answers the leader's heartbeat. */
export const onPing = (node: Node, { from, message }: On<'ping'>): void => {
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
