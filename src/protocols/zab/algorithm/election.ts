import { byNodeNumber, type NodeId } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { compareZxids, lastZxid } from './history.ts';
import {
  electionDefaults,
  type Message,
  type Node,
  type On,
  quorumSize,
  type Server,
  type View,
  type Vote,
} from './state.ts';

// Fast leader election only nominates a prospective leader. Safety comes from the phases that follow.

/** Orders candidates by current epoch, then last zxid, then server ID. */
export const compareVotes = (node: Node, a: Vote, b: Vote): number =>
  (node.ruleEnabled('zab/epoch-before-zxid') ? a.epoch - b.epoch : 0) ||
  compareZxids(a.zxid, b.zxid) ||
  byNodeNumber(a.leader, b.leader);

const ownVote = ({ id, state }: Node): Vote => ({
  leader: id,
  epoch: state.currentEpoch,
  zxid: lastZxid(state.history),
});

const notificationOf = ({ round, vote }: Server, role: Server['role']): Message => ({
  type: 'notification',
  round,
  vote,
  role,
});

/** Sends the server's vote to every peer, and repeats it after a tick. */
export const announceVote = (node: Node): void => {
  node.broadcast(notificationOf(node.state, 'looking'));
  node.setTimer('tick', node.parameters.tickTime);
};

const addSupporter = (node: Node, id: NodeId): void => {
  const { state } = node;
  if (state.supporters.includes(id)) return;
  state.supporters = [...state.supporters, id];
  const [count, needed] = [state.supporters.length, quorumSize(state)];
  if (id !== node.id) note(node, 'count-supporter', { count, needed });
  if (count === needed) node.setTimer('finalize', node.parameters.finalizeWait);
};

const castVote = (node: Node, vote: Vote): void => {
  node.state.vote = vote;
  node.state.supporters = [];
  node.cancelTimer('finalize');
  addSupporter(node, node.id);
  announceVote(node);
};

/** Disconnects the server's clients and starts a new round with a vote for itself. */
export const startElection = (node: Node): void => {
  for (const { request } of node.state.pending) node.redirect(request, []);
  Object.assign(node.state, electionDefaults);
  node.state.round += 1;
  node.cancelTimer('syncTimeout');
  castVote(node, ownVote(node));
};

/** Tells a looking server about this server's vote or leader. */
export const answerNotification = (node: Node, { from, message }: On<'notification'>): void => {
  if (message.role === 'looking') node.send(from, notificationOf(node.state, node.role));
};

/** Whether a notification is from a server that already leads. */
export const isSenderLeading = (_: View, { message }: On<'notification'>): boolean =>
  message.role === 'leading';

/** Adopts the vote of an existing leader. */
export const joinLeader = (node: Node, { message: { round, vote } }: On<'notification'>): void => {
  const { state } = node;
  state.vote = vote;
  state.round = Math.max(state.round, round);
  note(node, 'find-leader', vote);
};

/** Whether a notification is from an earlier round of the election. */
export const isFromEarlierRound = (node: View, { message }: On<'notification'>): boolean =>
  message.round < node.readonlyState.round;

/** Adopts a better vote, and counts its supporters. */
export const considerVote = (node: Node, event: On<'notification'>): void => {
  const { state } = node;
  const { role, round, vote } = event.message;
  if (role === 'looking') {
    const isNewRound = round > state.round;
    const current = isNewRound ? ownVote(node) : state.vote;
    const isBetter = compareVotes(node, vote, current) > 0;
    state.round = round;
    if (isBetter || isNewRound) castVote(node, isBetter ? vote : current);
    if (isBetter) note(node, 'change-vote', { vote, before: current });
  }
  if (round === state.round && vote.leader === state.vote.leader) addSupporter(node, event.from);
};

/** Whether the server itself is the best candidate that it has seen. */
export const votesForItself = (node: View): boolean => node.readonlyState.vote.leader === node.id;

/** Reports the result, once a quorum agrees and no better vote has arrived. */
export const noteResult = (node: Node): void =>
  note(node, votesForItself(node) ? 'lead' : 'follow', node.state.vote);
