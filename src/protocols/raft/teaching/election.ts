import { defineElection, type Refusal } from '../../../kit/internal.ts';
import { raftNode } from '../algorithm/raft.ts';
import { isPreCandidate } from '../algorithm/server.ts';
import type { Server } from '../algorithm/state.ts';
import { type Ballot, denialReasons, type note, type VoteRule } from './notes.ts';

const BRIEF_REASONS: Readonly<Record<VoteRule, string>> = {
  'raft/ignore-votes-while-led': 'has a leader',
  'raft/fresh-identity': 'lost its disk',
  'raft/reject-stale-terms': 'older term',
  'raft/one-vote-a-term': 'already voted',
  'raft/up-to-date-check': 'older log',
};

/** Each denial's note cites the rule that denied the vote. */
const denial = (ballot: Ballot, note: { readonly rule?: string | undefined }): Refusal => {
  const rule = note.rule as VoteRule;
  const isWaitingOutLease =
    rule === 'raft/ignore-votes-while-led' && ballot.hasJustRestarted && !ballot.isLeader;
  return {
    brief: isWaitingOutLease ? 'just restarted' : BRIEF_REASONS[rule],
    because: denialReasons[rule](ballot),
    ...(rule === 'raft/up-to-date-check' && {
      compared: {
        candidate: { epoch: ballot.lastLogTerm, index: ballot.lastLogIndex },
        own: { epoch: ballot.ownLastTerm, index: ballot.ownLastIndex },
      },
    }),
  };
};

const refusals = {
  'disregard-vote-request': denial,
  'deny-after-disk-loss': denial,
  'deny-stale-term': denial,
  'deny-second-vote': denial,
  'deny-outdated-log': denial,
  'pre-vote-refused': denial,
};

/** A vote lasts for its term (§5.2). A pre-vote binds nobody, so only the pre-candidate's count shows it. */
export const election = defineElection<Server, typeof note>(raftNode.read, {
  supportWords: 'Voted for',
  candidacy(server) {
    if (server.role === 'candidate') return { role: 'Candidate', noun: 'vote' };
    return isPreCandidate(server) ? { role: 'Pre-candidate', noun: 'pre-vote' } : null;
  },
  supported: ({ leaderId, votedFor }, voted) =>
    leaderId === null && votedFor === voted ? voted : null,
  votes: {
    vote: ({ candidateId }) => candidateId,
    'vote-unchecked': ({ candidateId }) => candidateId,
  },
  refusals,
});
