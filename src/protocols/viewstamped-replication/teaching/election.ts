import { defineElection } from '../../../kit/internal.ts';
import { primaryOf, quorumSize, type Replica } from '../algorithm/state.ts';
import { vrNode } from '../algorithm/viewstamped-replication.ts';

/** The view number names the next primary. A backup sends it DOVIEWCHANGE once f others have joined the change (§4.2). */
export const election = defineElection<Replica>(vrNode.read, {
  supportWords: 'Sent log to',
  candidacy: (replica) =>
    replica.role === 'viewChange' && primaryOf(replica) === replica.self.id
      ? { role: 'Next primary', noun: 'log' }
      : null,
  supported: (replica) =>
    replica.role === 'viewChange' &&
    replica.startViewChanges.length >= quorumSize(replica) &&
    primaryOf(replica) !== replica.self.id
      ? primaryOf(replica)
      : null,
});
