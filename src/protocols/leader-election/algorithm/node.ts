import { assertEvent, setup, stateIn } from 'xstate';
import { defineNode, done, found, type MachineTypes, unlessChosen } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import { answer, askHigherServers, declareVictory, withdraw } from './bully.ts';
import { follow, lead, sendHeartbeats, suspectLeader } from './leadership.ts';
import {
  acceptResult,
  announceResult,
  bypass,
  discardCrashedId,
  forwardId,
  hasCandidateCrashed,
  isAlone,
  recordAck,
  sendOwnId,
} from './ring.ts';
import { higherPeers, outranks, type Types } from './state.ts';

// The timers are set by actions instead of `after`, because they keep running across states.
const election = setup({
  types: {} as MachineTypes<Types>,
  guards: {
    usesRing: ({ context }) => context.node.parameters.algorithm === 'ring',
    hasHighestId: ({ context }) =>
      unlessChosen(context, 'is-highest', higherPeers(context.node).length === 0),
    hasNoLeader: ({ context }) => context.leader === null,
    isElect: ({ event }) => event.type === 'request' && event.operation.kind === 'elect()',
    isHighestLeader: ({ context: { leader, node }, event }) =>
      'from' in event && !outranks(leader ?? node.id, event.from),
    defersToHigher: ({ context }) => context.node.ruleEnabled('leader-election/defer-to-higher'),
    isOwnId: ({ context, event }) => 'id' in event && event.id === context.node.id,
    isHigherId: ({ context, event }) => 'id' in event && outranks(event.id, context.node.id),
    isLowerId: ({ context, event }) => 'id' in event && outranks(context.node.id, event.id),
    forwardsId: ({ context, event }) =>
      unlessChosen(context, 'forwards', 'id' in event && outranks(event.id, context.node.id)) ||
      !context.node.ruleEnabled('leader-election/keep-higher-id'),
    hasCandidateCrashed: ({ context }) => hasCandidateCrashed(context),
    isAlone: ({ context }) => isAlone(context),
  },
  actions: {
    reply: ({ context: { leader, node }, event }) => {
      assertEvent(event, 'request');
      node.reply(event.request, event.operation.kind === 'query()' ? found(leader) : done);
    },
    follow: ({ context, event }) => {
      assertEvent(event, ['heartbeat', 'coordinator']);
      follow(context.node, event.from);
    },
    answer: ({ context, event }) => {
      assertEvent(event, 'election');
      answer(context.node, event.from);
    },
    acknowledge: ({ context, event }) => {
      assertEvent(event, ['candidate', 'elected']);
      context.node.send(event.from, { type: 'hopAck', hop: event.hop });
    },
    discardId: ({ context: { node }, event }) => {
      assertEvent(event, 'candidate');
      note(node, 'discard-lower-id', { id: event.id, self: node.id });
    },
    suspectLeader: ({ context }) => suspectLeader(context.node),
    askHigherServers: ({ context }) => askHigherServers(context.node),
    declareVictory: ({ context }) => declareVictory(context.node),
    sendOwnId: ({ context }) => sendOwnId(context.node),
    announceResult: ({ context }) => announceResult(context.node),
    discardCrashedId: ({ context }) => discardCrashedId(context.node),
    bypass: ({ context }) => bypass(context.node),
    lead: ({ context }) => lead(context.node),
    sendHeartbeats: ({ context }) => sendHeartbeats(context.node),
  },
}).createMachine({
  id: 'election',
  context: ({ input: { node } }) => ({
    node,
    leader:
      node.incarnation > 0 || node.parameters.coldStart
        ? null
        : (higherPeers(node).at(-1) ?? node.id),
    unacknowledged: [],
    hopsSent: 0,
  }),
  entry: ({ context }) => context.node.setTimer('boot', 0),
  initial: 'follower',
  on: {
    request: { actions: 'reply' },
    // This also ends a split brain once a partition heals.
    heartbeat: {
      guard: 'isHighestLeader',
      target: '.follower',
      actions: 'follow',
      meta: { isRare: true },
    },

    // The bully algorithm.
    election: { actions: 'answer' },
    coordinator: { target: '.follower', actions: 'follow' },

    // The ring algorithm.
    candidate: [
      { guard: 'isOwnId', actions: 'acknowledge' },
      {
        guard: 'forwardsId',
        target: '.participant',
        actions: ['acknowledge', ({ context, event }) => forwardId(context.node, event.id)],
      },
      { guard: stateIn('participant'), actions: ['acknowledge', 'discardId'] },
      { target: '.electing', actions: ['acknowledge', 'discardId'], meta: { isRare: true } },
    ],
    elected: [
      {
        guard: 'isHigherId',
        target: '.follower',
        actions: ['acknowledge', ({ context, event }) => acceptResult(context.node, event.id)],
      },
      { actions: 'acknowledge' },
    ],
    hopAck: { actions: ({ context, event }) => recordAck(context.node, event.hop) },
    hopTimeout: [
      {
        guard: 'hasCandidateCrashed',
        target: '.electing',
        actions: 'discardCrashedId',
        meta: { isRare: true },
      },
      { actions: 'bypass' },
    ],
  },
  states: {
    follower: {
      on: {
        boot: [
          { guard: 'hasNoLeader', target: 'electing' },
          { guard: 'hasHighestId', target: 'leader', meta: { isRare: true } },
          { actions: ({ context: { leader, node } }) => leader !== null && follow(node, leader) },
        ],
        heartbeat: { guard: 'isHighestLeader', actions: 'follow' },
        suspicion: { target: 'electing', actions: 'suspectLeader' },
        request: { guard: 'isElect', target: 'electing', actions: 'reply' },
        election: { target: 'electing', actions: 'answer' },
        // The ring has bypassed this server and chosen a lower one.
        elected: {
          guard: 'isLowerId',
          target: 'electing',
          actions: 'acknowledge',
          meta: { isRare: true },
        },
      },
    },
    electing: {
      always: [
        { guard: 'usesRing', target: 'participant', actions: 'sendOwnId' },
        { guard: 'hasHighestId', target: 'leader', actions: 'declareVictory' },
        { target: 'candidate', actions: 'askHigherServers' },
      ],
    },
    candidate: {
      on: {
        answer: {
          guard: 'defersToHigher',
          target: 'waiting',
          actions: ({ context, event }) => withdraw(context.node, event.from),
        },
        suspicion: { target: 'leader', actions: 'declareVictory' },
      },
    },
    waiting: { on: { suspicion: { target: 'electing', actions: 'suspectLeader' } } },
    participant: {
      on: {
        candidate: {
          guard: 'isOwnId',
          target: 'leader',
          actions: ['acknowledge', 'announceResult'],
        },
        hopTimeout: {
          guard: 'isAlone',
          target: 'leader',
          actions: ['bypass', 'announceResult'],
          meta: { isRare: true },
        },
        suspicion: { target: 'electing', actions: 'suspectLeader' },
      },
    },
    leader: { entry: 'lead', on: { heartbeatDue: { actions: 'sendHeartbeats' } } },
  },
});

/** A server that runs the bully or the ring algorithm. It stores nothing on disk. */
export const electionNode = defineNode({
  id: 'leader-election',
  machine: election,
  updates: 'immutable',
  serves: ['elect()', 'query()'],
});
