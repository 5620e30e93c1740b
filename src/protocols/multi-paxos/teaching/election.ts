import { defineElection } from '../../../kit/internal.ts';
import { multiPaxosNode } from '../algorithm/multi-paxos.ts';
import type { Server } from '../algorithm/server.ts';
import type { note } from './notes.ts';

/** Phase 1 is the election. An acceptor learns its result from the leader's first ACCEPT or heartbeat. */
export const election = defineElection<Server, typeof note>(multiPaxosNode.read, {
  supportWords: 'Promised to',
  candidacy: ({ role }) => (role === 'preparing' ? { role: 'Candidate', noun: 'promise' } : null),
  supported: ({ leader, role }, voted) => (role === 'following' && leader === null ? voted : null),
  votes: { promise: ({ from }) => from },
  refusals: {
    'reject-ballot': ({ ballot, promised }) => ({
      brief: 'higher promise',
      because: `it has promised ballot ${promised}, which is higher than ballot ${ballot}`,
    }),
  },
});
