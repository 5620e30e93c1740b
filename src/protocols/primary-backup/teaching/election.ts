import { defineElection, type Refusal } from '../../../kit/internal.ts';
import { primaryBackupNode } from '../algorithm/primary-backup.ts';
import type { Server } from '../algorithm/state.ts';
import type { LogEnds, note } from './notes.ts';

const olderLog = ({ lastEpoch, lastIndex, ownEpoch, ownIndex }: LogEnds): Refusal => ({
  brief: 'older log',
  because: `the candidate’s log (last epoch ${lastEpoch}, index ${lastIndex}) is behind its own (last epoch ${ownEpoch}, index ${ownIndex})`,
  compared: {
    candidate: { epoch: lastEpoch, index: lastIndex },
    own: { epoch: ownEpoch, index: ownIndex },
  },
});

/** Only failover by election has candidates. Each epoch belongs to one of them, so a voter's state need not name it. */
export const election = defineElection<Server, typeof note>(primaryBackupNode.read, {
  supportWords: 'Voted for',
  candidacy({ preVotes, role }) {
    if (role === 'candidate') return { role: 'Candidate', noun: 'vote' };
    return preVotes.length > 0 ? { role: 'Pre-candidate', noun: 'pre-vote' } : null;
  },
  supported: ({ primary }, voted) => (primary === null ? voted : null),
  votes: { 'grant-vote': ({ from }) => from },
  refusals: {
    'refuse-vote': olderLog,
    'refuse-old-epoch': ({ epoch, newer }) => ({
      brief: 'stale epoch',
      because: `it is already in epoch ${newer}, and the request is for epoch ${epoch}`,
    }),
    'refuse-pre-vote': (data) =>
      data.hasPrimary
        ? { brief: 'has a primary', because: 'the primary was recently active' }
        : olderLog(data),
  },
});
