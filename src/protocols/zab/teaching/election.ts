import { defineElection } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/state.ts';
import { zabNode } from '../algorithm/zab.ts';

/** A looking server is a candidate until it changes its vote to a better one. Nobody sends a refusal. */
export const election = defineElection<Server>(zabNode.read, {
  supportWords: 'Votes for',
  candidacy: ({ role, self, vote }) =>
    role === 'looking' && vote.leader === self.id ? { role: 'Candidate', noun: 'vote' } : null,
  supported: ({ role, self, vote }) =>
    role === 'looking' && vote.leader !== self.id ? vote.leader : null,
});
