import { defineNode, keyValueOperations } from '../../../kit/internal.ts';
import { onAccept, onPing } from './acceptor.ts';
import { redirectToLeader, resetLeaderTimeout } from './leadership.ts';
import { onPong } from './lease.ts';
import { onPreempted, onPrepare, onPromise, retryPhase1, startPhase1 } from './phase-1.ts';
import { onAccepted, onDecisionAsLeader, onPingDue, onRequest } from './phase-2.ts';
import { onCatchUp, onDecision } from './replica.ts';
import { initialState, type MultiPaxos, type Node } from './server.ts';

const commonHandlers = {
  prepare: onPrepare,
  accept: onAccept,
  ping: onPing,
  decision: onDecision,
  catchUp: onCatchUp,
  leaseEnds: (node: Node) => {
    node.state.lease = null;
  },
} as const;

const toFollower = { following: 'sees higher ballot' } as const;

const afterPreemption = { ...toFollower, preparing: 'retries phase 1', leading: '' } as const;

const proposerHandlers = {
  ...commonHandlers,
  prepare: [onPrepare, afterPreemption],
  accept: [onAccept, toFollower],
  ping: [onPing, toFollower],
  preempted: [onPreempted, afterPreemption],
  request: onRequest,
} as const;

const afterTimeout = { preparing: 'times out', leading: 'is its own quorum' } as const;

/**
 * A server's state chart (Paxos Made Simple, §3). Each server is acceptor, replica and potential
 * leader.
 */
export const multiPaxosNode = defineNode<MultiPaxos>({
  updates: 'immutable',
  id: 'multi-paxos',
  initialState,
  serves: [...keyValueOperations, 'administer'],
  durable: {
    ballot: 'multi-paxos/remember-on-disk',
    accepted: 'multi-paxos/remember-on-disk',
    log: 'along',
    decisions: 'along',
  },
  initial: 'following',
  start: (node) => {
    resetLeaderTimeout(node);
    // Leases are not stored, so wait out any that was granted before the crash.
    if (node.incarnation > 0 && node.parameters.reads === 'lease') {
      node.state.lease = { to: null };
      node.setTimer('leaseEnds', node.parameters.lease);
    }
  },
  enter: {
    following: (node) => {
      node.cancelTimer('pingDue');
      resetLeaderTimeout(node);
    },
    preparing: resetLeaderTimeout,
    leading: (node) => {
      node.cancelTimer('leaderTimeout');
      node.setTimer('pingDue', node.parameters.pingInterval);
    },
  },
  states: {
    following: {
      ...commonHandlers,
      leaderTimeout: [startPhase1, afterTimeout],
      request: redirectToLeader,
    },
    preparing: {
      ...proposerHandlers,
      leaderTimeout: [retryPhase1, { preparing: 'times out', leading: '' }],
      promise: [onPromise, { leading: 'quorum of promises' }],
    },
    leading: {
      ...proposerHandlers,
      decision: [onDecisionAsLeader, toFollower],
      promise: [onPromise, toFollower],
      accepted: onAccepted,
      pong: onPong,
      pingDue: onPingDue,
    },
  },
});
