import type { EventOf, MicrosRange } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import {
  emptyLeaderState,
  type MultiPaxos,
  type Node,
  openConfigurations,
  slotOutOf,
  type View,
} from './server.ts';

/** Restarts the randomised leader timeout. Auxiliaries have none. */
export const resetLeaderTimeout = (node: Node): void => {
  if (node.state.auxiliaries.includes(node.id)) return;
  const { leaderTimeoutMaximum, leaderTimeoutMinimum } = node.parameters;
  const spread = (leaderTimeoutMaximum - leaderTimeoutMinimum) * node.state.backoffFactor;
  const range: MicrosRange = [leaderTimeoutMinimum, leaderTimeoutMinimum + spread];
  node.setTimer('leaderTimeout', range);
};

/** Starts a follower's timer. */
export const awaitLeader = (node: Node): void => resetLeaderTimeout(node);

/** Starts the timer of phase 1. */
export const awaitPromises = (node: Node): void => resetLeaderTimeout(node);

/** Replaces the leader timeout with the leader's heartbeat timer. */
export const startPings = (node: Node): void => {
  node.cancelTimer('leaderTimeout');
  node.setTimer('pingDue', node.parameters.pingInterval);
};

/** Whether the server takes itself for the leader. One that has lost its ballot without backing off does not. */
export const isOwnLeader = (node: View): boolean => node.readonlyState.leader === node.id;

/** Recognises the sender of a current or higher ballot as the leader. */
export const recogniseLeader = (
  { state }: Node,
  { from, message }: EventOf<MultiPaxos, 'accept' | 'ping'>,
): void => {
  state.ballot = message.ballot;
  state.leader = from;
};

/** Redirects a client to the known leader, if any. */
export const redirectToLeader = (node: Node, { message }: EventOf<MultiPaxos, 'request'>): void => {
  const { leader } = node.state;
  note(node, 'redirect', { leader });
  node.redirect(message.request, leader === null || leader === node.id ? [] : [leader]);
};

/** Drops a proposer's work, and redirects its clients. Open proposals may still be chosen. */
export const abandonBallot = (node: Node, cause: 'step-down' | 'superseded'): void => {
  const { state, role } = node;
  for (const request of state.pending)
    node.redirect(request, state.leader === null ? [] : [state.leader]);
  Object.assign(state, emptyLeaderState);
  node.cancelTimer('pingDue');
  note(node, cause, { ballot: state.ballot, wasLeader: role === 'leading' });
};

/** Abandons the ballot for a higher one. */
export const stepDown = (node: Node): void => abandonBallot(node, 'step-down');

/** Phase 1a: sends PREPARE to the acceptors that have not promised yet. */
export const sendPrepares = (node: Node): void => {
  const { ballot, promises } = node.state;
  const missing = openConfigurations(node.state)
    .flat()
    .filter((each) => !promises.includes(each));
  node.sendAll([...new Set(missing)], { type: 'prepare', ballot, fromSlot: slotOutOf(node.state) });
};
