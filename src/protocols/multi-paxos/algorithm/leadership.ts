import type { EventOf, MicrosRange, NodeId } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import {
  emptyLeaderState,
  type MultiPaxos,
  type Node,
  openConfigurations,
  slotOutOf,
} from './server.ts';

/** Restarts the randomised leader timeout. Auxiliaries have none. */
export const resetLeaderTimeout = (node: Node): void => {
  if (node.state.auxiliaries.includes(node.id)) return;
  const { leaderTimeoutMaximum, leaderTimeoutMinimum } = node.parameters;
  const spread = (leaderTimeoutMaximum - leaderTimeoutMinimum) * node.state.backoffFactor;
  const range: MicrosRange = [leaderTimeoutMinimum, leaderTimeoutMinimum + spread];
  node.setTimer('leaderTimeout', range);
};

/** Recognises the sender of a current or higher ballot as the leader. */
export const follow = (node: Node, from: NodeId, ballot: number): void => {
  const { state } = node;
  if (ballot > state.ballot) node.state.ballot = ballot;
  if (state.leader !== from) node.state.leader = from;
  if (node.role === 'following') resetLeaderTimeout(node);
  else stepDown(node);
};

/** Redirects a client to the known leader, if any. */
export const redirectToLeader = (node: Node, { message }: EventOf<MultiPaxos, 'request'>): void => {
  const { leader } = node.state;
  note(node, 'redirect', { leader });
  node.redirect(message.request, leader === null || leader === node.id ? [] : [leader]);
};

/** Returns to the follower role. Open proposals may still be chosen. */
export const stepDown = (node: Node, cause: 'step-down' | 'superseded' = 'step-down'): void => {
  const { state, role } = node;
  for (const request of state.pending)
    node.redirect(request, state.leader === null ? [] : [state.leader]);
  Object.assign(state, emptyLeaderState);
  node.become('following');
  note(node, cause, { ballot: state.ballot, wasLeader: role === 'leading' });
};

/** Phase 1a: sends PREPARE to the acceptors that have not promised yet. */
export const sendPrepares = (node: Node): void => {
  const { ballot, promises } = node.state;
  const missing = openConfigurations(node.state)
    .flat()
    .filter((each) => !promises.includes(each));
  node.sendAll([...new Set(missing)], { type: 'prepare', ballot, fromSlot: slotOutOf(node.state) });
};
