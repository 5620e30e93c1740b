import { and, not, raise } from 'xstate';
import { rare } from '../../../kit/internal.ts';
import { type PrimaryBackupChart, primaryBackupSetup } from './setup.ts';

/** Fencing: in every role, a replica refuses the primary of an earlier epoch. */
const fenced = { guard: 'isStalePrimary', actions: 'refusePrimary' } as const;

const findsPrimary = {
  description: 'finds a primary',
  guard: 'isCurrentPrimary',
  target: 'backup',
} as const;

const deposed = {
  description: 'sees a higher epoch',
  guard: 'hasHigherEpoch',
  target: 'backup',
} as const;

/**
 * A primary/backup server. The setting `failover` decides how a backup becomes the primary: in a fixed order, by
 * election, or by appointment. An event takes the first transition whose guard holds, or is ignored. An event with a
 * dot in its name is raised by the server, and handled within the same step.
 */
export const primaryBackupMachine = primaryBackupSetup.createMachine({
  id: 'primary-backup',
  context: ({ input }) => input,
  initial: 'backup',
  states: {
    backup: {
      entry: 'awaitPrimary',
      on: {
        // Failover by timeout. The controller and the configured primary start with a timeout of zero.
        failureTimeout: [
          {
            ...rare('is configured as controller'),
            guard: 'isController',
            target: 'controller',
          },
          {
            ...rare('is configured as primary'),
            guard: 'isConfiguredPrimary',
            target: 'primary',
            actions: 'takeOver',
          },
          {
            description: 'takes over',
            guard: not('needsElection'),
            target: 'primary',
            actions: 'takeOver',
          },
          { description: 'times out', guard: not('usesPreVote'), target: 'candidate' },
          { actions: ['requestPreVotes', 'resetFailureTimeout'] },
        ],
        preVoteReply: {
          guard: 'isNewPreVote',
          actions: ['countPreVote', raise({ type: 'preVote.counted' })],
        },
        'preVote.counted': {
          ...rare('wins pre-vote'),
          guard: 'hasPreVoteMajority',
          target: 'candidate',
        },
        preVote: { actions: 'answerPreVote' },
        stand: { actions: 'castVote' },

        // Failover by appointment, from an operator or from the controller
        request: {
          ...rare('is promoted by an operator'),
          guard: 'isOwnPromotion',
          target: 'primary',
          actions: ['acceptPromotion', 'answerOperator'],
        },
        metadata: [
          {
            ...rare('is appointed by the controller'),
            guard: 'isOwnAppointment',
            target: 'primary',
            actions: ['storeMetadata', 'acceptAppointment'],
          },
          {
            guard: and(['isNewMetadata', 'hasHigherEpoch']),
            actions: ['storeMetadata', 'followAppointed'],
          },
          { guard: 'isNewMetadata', actions: 'storeMetadata' },
        ],
        sessionDue: { actions: 'renewSession' },

        // Replication
        heartbeat: [fenced, { actions: 'acceptHeartbeat' }],
        replicate: [fenced, { actions: 'appendEntries' }],
        wholeState: [fenced, { actions: 'installSnapshot' }],
        pullDue: { actions: 'pull' },
      },
    },

    candidate: {
      entry: ['startElection', 'awaitVotes'],
      on: {
        vote: [
          {
            description: 'wins a majority',
            guard: and(['isNewVote', 'needsOneMoreVote']),
            target: 'primary',
            actions: 'winElection',
          },
          { guard: 'isNewVote', actions: 'countVote' },
          {
            description: 'sees a higher epoch',
            guard: 'hasHigherEpoch',
            target: 'backup',
            actions: 'adoptHigherEpoch',
          },
        ],
        failureTimeout: [
          {
            description: 'times out',
            guard: not('usesPreVote'),
            target: 'candidate',
            reenter: true,
          },
          {
            ...rare('times out, starts pre-vote'),
            guard: 'usesPreVote',
            target: 'backup',
            actions: 'requestPreVotes',
          },
        ],
        stand: [
          {
            description: 'sees a higher epoch',
            guard: 'hasHigherEpoch',
            target: 'backup',
            actions: 'castVote',
          },
          { actions: 'castVote' },
        ],
        preVote: { actions: 'answerPreVote' },
        heartbeat: [fenced, { ...findsPrimary, actions: 'acceptHeartbeat' }],
        replicate: [fenced, { ...findsPrimary, actions: 'appendEntries' }],
        wholeState: [fenced, { ...findsPrimary, actions: 'installSnapshot' }],
      },
    },

    primary: {
      entry: 'startHeartbeats',
      exit: 'leaveOffice',
      on: {
        // Replication
        request: { guard: not('isFromOperator'), actions: 'serveRequest' },
        shipDue: { actions: 'ship' },
        fetch: { actions: 'answerFetch' },
        acknowledge: { actions: 'countAck' },
        heartbeatDue: { actions: 'repeatHeartbeat' },
        heartbeatAck: { actions: 'countAck' },

        // A deposed primary handles the message as a backup would, and then knows where to send its clients.
        heartbeat: [fenced, { ...deposed, actions: ['acceptHeartbeat', 'handOver'] }],
        replicate: [fenced, { ...deposed, actions: ['appendEntries', 'handOver'] }],
        wholeState: [fenced, { ...deposed, actions: ['installSnapshot', 'handOver'] }],
        refuse: { ...deposed, actions: ['adoptHigherEpoch', 'handOver'] },

        // Elections. Without fencing, a primary ignores candidates.
        stand: [
          {
            description: 'sees a higher epoch',
            guard: and(['usesFencing', 'hasHigherEpoch']),
            target: 'backup',
            actions: ['castVote', 'handOver'],
          },
          { guard: 'usesFencing', actions: 'castVote' },
        ],
        preVote: { actions: 'answerPreVote' },
        quorumTimeout: { description: 'loses its quorum', target: 'backup', actions: 'giveUp' },

        // Under a controller
        metadata: [
          {
            guard: 'isOwnAppointment',
            actions: ['storeMetadata', 'acceptAppointment', 'startHeartbeats'],
          },
          {
            description: 'sees a higher epoch',
            guard: and(['isNewMetadata', 'hasHigherEpoch']),
            target: 'backup',
            actions: ['storeMetadata', 'followAppointed', 'handOver'],
          },
          { guard: 'isNewMetadata', actions: ['storeMetadata', 'commitWithNewIsr'] },
        ],
        sessionDue: { actions: 'renewSession' },
      },
    },

    controller: {
      entry: 'awaitSessions',
      on: {
        session: { actions: 'recordSession' },
        sessionDue: { actions: 'checkSessions' },
        alterIsr: { actions: 'alterIsr' },
      },
    },
  },

  // In every role, if the role itself takes no transition
  on: {
    request: [
      { guard: 'isFromOperator', actions: 'answerOperator' },
      { actions: 'redirectToPrimary' },
    ],
  },
} satisfies PrimaryBackupChart);
