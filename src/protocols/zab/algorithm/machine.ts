import { and, not } from 'xstate';
import { type ZabChart, zabSetup } from './setup.ts';

/**
 * A Zab server, with ZooKeeper's three server states. Leader and followers then pass through the paper's three phases,
 * which the variable `phase` records. An event takes the first transition whose guard holds, or is ignored.
 */
export const zabMachine = zabSetup.createMachine({
  id: 'zab',
  context: ({ input }) => input,
  initial: 'looking',
  states: {
    looking: {
      entry: 'startElection',
      on: {
        // This timer starts when a quorum shares the server's vote.
        finalize: [
          {
            description: 'is elected',
            guard: 'votesForItself',
            target: 'leading',
            actions: 'noteResult',
          },
          {
            description: 'elects another',
            guard: not('votesForItself'),
            target: 'following',
            actions: 'noteResult',
          },
        ],
        notification: [
          {
            description: 'finds a leader',
            guard: 'isSenderLeading',
            target: 'following',
            actions: 'joinLeader',
          },
          { guard: 'isFromEarlierRound', actions: 'answerNotification' },
          { actions: 'considerVote' },
        ],
        tick: { actions: 'announceVote' },
        cepoch: { actions: 'recordEpoch' },
      },
    },

    following: {
      entry: 'startFollowing',
      on: {
        syncTimeout: { description: 'times out', target: 'looking', actions: 'noteSilentLeader' },
        tick: { actions: 'reportToLeader' },

        // Phase 1: discovery
        newEpoch: { guard: and(['isFromLeader', 'isConnecting']), actions: 'promiseEpoch' },

        // Phase 2: synchronisation
        newLeader: { guard: and(['isCurrent', 'isDiscovering']), actions: 'adoptHistory' },
        commitLeader: { guard: and(['isCurrent', 'isSynchronising']), actions: 'startBroadcast' },

        // Phase 3: broadcast
        propose: { guard: and(['isCurrent', 'hasLeaderHistory']), actions: 'logProposals' },
        commit: { guard: and(['isCurrent', 'hasLeaderHistory']), actions: 'deliverCommitted' },
        ping: { guard: and(['isCurrent', 'hasLeaderHistory']), actions: 'answerPing' },
        synced: { guard: and(['isCurrent', 'isBroadcasting']), actions: 'releaseRead' },
      },
    },

    leading: {
      entry: 'startLeading',
      on: {
        syncTimeout: [
          {
            description: 'times out without a quorum',
            guard: 'hasLostQuorum',
            target: 'looking',
            actions: 'noteLostQuorum',
          },
          { actions: 'restartQuorumCheck' },
        ],

        // Phase 1: discovery
        cepoch: [
          { guard: 'isConnecting', actions: ['recordEpoch', 'proposeEpochIfQuorum'] },
          {
            description: 'sees a later epoch',
            guard: 'hasLaterEpoch',
            target: 'looking',
            actions: 'noteLaterEpoch',
          },
          { actions: 'tellLateFollower' },
        ],
        ackEpoch: [
          {
            guard: and(['isCurrent', 'isDiscovering']),
            actions: ['recordHistory', 'selectHistoryIfQuorum'],
          },
          {
            guard: and(['isCurrent', 'hasLeaderHistory']),
            actions: ['recordHistory', 'synchroniseLateFollower'],
          },
        ],

        // Phase 2: synchronisation
        ackLeader: [
          {
            guard: and(['isCurrent', 'isSynchronising']),
            actions: ['recordAck', 'establishIfQuorum'],
          },
          {
            guard: and(['isCurrent', 'isBroadcasting']),
            actions: ['recordAck', 'admitLateFollower'],
          },
        ],

        // Phase 3: broadcast
        forward: { guard: and(['isCurrent', 'isBroadcasting']), actions: 'proposeForwarded' },
        ack: { guard: and(['isCurrent', 'isBroadcasting']), actions: 'recordAck' },
        sync: { guard: and(['isCurrent', 'isBroadcasting']), actions: 'answerSync' },
        tick: { actions: 'sendPing' },
        pong: {
          guard: and(['isCurrent', 'isBroadcasting']),
          actions: ['recordAck', 'resendMissed'],
        },
      },
    },
  },

  // In every role, if the role itself takes no transition
  on: {
    request: [{ guard: 'isBroadcasting', actions: 'serveRequest' }, { actions: 'refuseRequest' }],
    notification: { actions: 'answerNotification' },
  },
} satisfies ZabChart);
