import { and, not, raise } from 'xstate';
import { type MultiPaxosChart, multiPaxosSetup } from './setup.ts';

/** Another server's ballot ends a proposer's own, whether that is still in phase 1 or already leads. */
const meetsRival = {
  // The rival already leads.
  ping: {
    guard: not('hasLowerBallot'),
    target: 'following',
    actions: ['recogniseLeader', 'stepDown', 'answerPing'],
  },
  accept: {
    guard: and(['mayAccept', not('hasLowerBallot')]),
    target: 'following',
    actions: ['noteAccept', 'recogniseLeader', 'stepDown', 'accept'],
  },

  // The rival may still be in phase 1.
  prepare: {
    guard: and(['mayPromise', 'hasHigherBallot']),
    actions: ['promise', raise({ type: 'ballot.lost' })],
  },
  preempted: { guard: 'hasHigherBallot', actions: ['adoptBallot', raise({ type: 'ballot.lost' })] },
  'ballot.lost': [
    {
      description: 'sees a higher ballot',
      guard: 'backsOff',
      target: 'following',
      actions: ['doubleBackoff', 'stepDown'],
    },
    // Without the rule to back off, proposers duel.
    {
      guard: 'mayCampaign',
      target: 'preparing',
      reenter: true,
      actions: ['noteRetry', 'startBallot'],
    },
    { actions: ['noteRetry', 'waitForLease'] },
  ],
} as const satisfies MultiPaxosChart['on'];

/**
 * A Multi-Paxos server (Paxos Made Simple, §3). Its states are the proposer's, and it is an acceptor and a replica in
 * each. An event takes the first transition whose guard holds. An event with a dot in its name is raised by the server,
 * and handled within the same step.
 */
export const multiPaxosMachine = multiPaxosSetup.createMachine({
  id: 'multi-paxos',
  context: ({ input }) => input,
  initial: 'following',
  states: {
    following: {
      entry: 'awaitLeader',
      on: {
        leaderTimeout: [
          {
            description: 'times out',
            guard: 'mayCampaign',
            target: 'preparing',
            actions: 'startBallot',
          },
          { actions: 'waitForLease' },
        ],
        prepare: { guard: 'mayPromise', actions: ['promise', 'resetLeaderTimeout'] },
        accept: {
          guard: and(['mayAccept', not('hasLowerBallot')]),
          actions: ['noteAccept', 'recogniseLeader', 'resetLeaderTimeout', 'accept'],
        },
        ping: {
          guard: not('hasLowerBallot'),
          actions: ['recogniseLeader', 'resetLeaderTimeout', 'answerPing'],
        },
        request: { actions: 'redirectToLeader' },
      },
    },

    // Phase 1, once for all open slots
    preparing: {
      entry: raise({ type: 'ballot.begun' }),
      on: {
        // The server's own promise may already be a quorum.
        'ballot.begun': [
          { guard: 'hasQuorum', target: 'leading', actions: ['takeOffice', 'prepareNewMembers'] },
          { actions: 'awaitPromises' },
        ],
        promise: {
          guard: 'isNewPromise',
          actions: ['countPromise', raise({ type: 'promise.counted' })],
        },
        'promise.counted': [
          {
            description: 'quorum of promises',
            guard: 'hasQuorum',
            target: 'leading',
            actions: 'takeOffice',
          },
          { actions: 'noteMissingPromises' },
        ],
        leaderTimeout: [
          {
            description: 'times out, new ballot',
            guard: 'mayCampaign',
            target: 'preparing',
            reenter: true,
            actions: ['startBallot', 'noteStall'],
          },
          { actions: 'waitForLease' },
        ],
        request: { actions: 'takeRequest' },
        ...meetsRival,
      },
    },

    // Phase 2, for each slot
    leading: {
      entry: 'startPings',
      on: {
        request: { actions: 'takeRequest' },
        accepted: { actions: 'countAcceptance' },
        pingDue: { actions: 'pingAndRetransmit' },
        pong: { actions: 'countLeaseGrant' },
        // An earlier leader's decision can close an open proposal, which frees room in the window.
        decision: {
          guard: and(['isOwnLeader', not('isSuperseded')]),
          actions: ['learnDecisions', 'noteExecution', 'proposeNext'],
        },

        // Promises still arrive from slow acceptors, and from those of a new configuration.
        promise: [
          {
            guard: and(['isNewPromise', 'isSuperseded']),
            target: 'following',
            actions: ['countPromise', 'yieldToDecisions'],
          },
          { guard: 'isNewPromise', actions: ['countPromise', raise({ type: 'promise.counted' })] },
        ],
        'promise.counted': [
          { guard: 'isOwnLeader', actions: 'proposeNext' },
          // Only a corrupted `leader` variable leads to these two.
          { guard: 'hasQuorum', target: 'leading', reenter: true, actions: 'takeOffice' },
          { actions: 'noteMissingPromises' },
        ],
        ...meetsRival,
      },
    },
  },

  // In every role, if the role itself takes no transition
  on: {
    // The acceptor
    prepare: [
      { guard: 'mayPromise', actions: 'promise' },
      { guard: 'hasLowerBallot', actions: 'rejectBallot' },
      { actions: 'noteLease' },
    ],
    accept: [
      { guard: 'mayAccept', actions: ['noteAccept', 'accept'] },
      { actions: 'rejectBallot' },
    ],
    ping: { actions: 'rejectBallot' },
    leaseEnds: { actions: 'endLease' },

    // The replica
    decision: [
      {
        guard: 'isSuperseded',
        target: '.following',
        actions: ['learnDecisions', 'yieldToDecisions', 'noteExecution'],
      },
      { actions: ['learnDecisions', 'noteExecution'] },
    ],
    catchUp: { actions: 'sendDecisions' },
  },
} satisfies MultiPaxosChart);
