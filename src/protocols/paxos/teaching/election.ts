import { defineElection, type Refusal } from '../../../kit/internal.ts';
import { paxosNode } from '../algorithm/paxos.ts';
import type { PaxosNode } from '../algorithm/state.ts';
import type { note } from './notes.ts';

/** A NACK's label already names the promise. */
const rejection = (data: {
  readonly number: number;
  readonly promised: number;
  readonly sendsNack: boolean;
}): Refusal | null =>
  data.sendsNack
    ? {
        because: `it has promised ballot ${data.promised}, which is higher than ballot ${data.number}`,
      }
    : null;

/** Proposers compete in both phases. An acceptor's promise is open until it accepts that ballot or learns the value. */
export const election = defineElection<PaxosNode, typeof note>(paxosNode.read, {
  supportWords: 'Promised to',
  candidacy({ role }) {
    if (role === 'preparing') return { role: 'Proposer', noun: 'promise' };
    return role === 'proposing' ? { role: 'Proposer', noun: 'acceptance' } : null;
  },
  supported: ({ accepted, chosen, promised }, voted) =>
    chosen === null && accepted?.number !== promised ? voted : null,
  votes: { promise: ({ to }) => to },
  refusals: { 'reject-prepare': rejection, 'reject-accept': rejection },
});
