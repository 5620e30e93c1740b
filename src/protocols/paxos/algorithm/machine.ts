import { and, raise } from 'xstate';
import { rare } from '../../../kit/internal.ts';
import { type PaxosChart, paxosSetup } from './setup.ts';

const query = { guard: 'isQuery', actions: 'answerQuery' } as const;

const learns = {
  description: 'a quorum accepted one ballot',
  guard: 'hasLearned',
  target: '#paxos.decided',
  meta: { cause: 'accepted' },
} as const;

/** A ballot can fail in either phase. Without backoff, the next one starts at once. */
const ballotFails = {
  refusal: [
    {
      description: 'rejected',
      guard: and(['refusesThisPhase', 'backsOff']),
      target: 'holdingOff',
      actions: ['recordRival', 'abandonBallot'],
    },
    {
      ...rare('rejected, without backoff'),
      guard: 'refusesThisPhase',
      target: 'preparing',
      reenter: true,
      actions: ['recordRival', 'abandonBallot'],
    },
  ],
  retryDue: [
    { guard: 'mayRetransmit', actions: 'retransmit' },
    {
      description: 'timed out',
      guard: 'backsOff',
      target: 'holdingOff',
      actions: ['noteTimeout', 'abandonBallot'],
    },
    {
      ...rare('timed out, without backoff'),
      target: 'preparing',
      reenter: true,
      actions: ['noteTimeout', 'abandonBallot'],
    },
  ],
} as const satisfies PaxosChart['on'];

/**
 * A Paxos node (Paxos Made Simple, §2). Its states are the proposer's and the learner's. An event takes the first
 * transition whose guard holds. An event with a dot in its name is raised by the node, and handled within the same step.
 */
export const paxosMachine = paxosSetup.createMachine({
  id: 'paxos',
  context: ({ input }) => input,
  entry: 'restoreState',
  initial: 'undecided',
  states: {
    undecided: {
      initial: 'listening',
      states: {
        listening: {
          on: {
            request: [
              query,
              {
                description: 'client request',
                guard: 'isProposer',
                target: 'preparing',
                actions: 'takeRequest',
              },
              { actions: 'redirect' },
            ],
          },
        },
        preparing: {
          description: 'Phase 1',
          entry: ['sendPrepare', 'askOwnAcceptor', raise({ type: 'ballot.begun' })],
          on: {
            // The node's own promise may already be a quorum.
            'ballot.begun': [
              { ...rare('own promise is a quorum'), guard: 'hasQuorum', target: 'proposing' },
              { actions: 'awaitAnswers' },
            ],
            promise: {
              guard: 'isNewPromise',
              actions: ['countPromise', raise({ type: 'promise.counted' })],
            },
            'promise.counted': {
              description: 'quorum of promises',
              guard: 'hasQuorum',
              target: 'proposing',
            },
            ...ballotFails,
          },
        },
        proposing: {
          description: 'Phase 2',
          entry: ['sendAccept', 'awaitAnswers'],
          on: ballotFails,
          always: learns,
        },
        holdingOff: {
          entry: 'backOff',
          on: { retryDue: { description: 'backoff expires', target: 'preparing' } },
        },
      },
      on: { learn: { actions: 'learn' }, request: [query, { actions: 'queueClient' }] },
      // Any node may learn the value, whoever proposed it.
      always: learns,
    },
    decided: { entry: 'stopRetrying', on: { request: [query, { actions: 'replyWithChosen' }] } },
  },

  // The acceptor behaves the same in every state, and the learner never stops counting.
  on: {
    prepare: [{ guard: 'hasHigherPromise', actions: 'reject' }, { actions: 'promise' }],
    accept: [{ guard: 'hasHigherPromise', actions: 'reject' }, { actions: 'accept' }],
    accepted: { actions: 'recordAcceptance' },
  },
} satisfies PaxosChart);
