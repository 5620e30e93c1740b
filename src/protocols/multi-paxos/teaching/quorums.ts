import {
  type Count,
  countAmong,
  defineQuorums,
  isRead,
  type QuorumProgress,
} from '../../../kit/internal.ts';
import { multiPaxosNode } from '../algorithm/multi-paxos.ts';
import { isQuorum, type Phase, quorumSize } from '../algorithm/quorums.ts';
import { acceptorsAt, type Server, slotOutOf } from '../algorithm/server.ts';
import { commandLabel, type Pvalue } from '../algorithm/slots.ts';
import { oldestProposal, quorumsOf } from './explain.ts';
import type { note, Votes } from './notes.ts';

const countsOf = (phase: Phase, { acceptors, quorums, voters }: Votes): readonly Count[] => [
  countAmong(acceptors, quorumSize(phase, acceptors, quorums), voters),
];

const accepting = (
  words: string,
  { ballot, command, slot }: Pvalue,
  counts: readonly Count[],
): QuorumProgress => ({
  phase: 'accept',
  subject: slot,
  decides: { slot, value: commandLabel(command) },
  title: `${words} ${commandLabel(command)}`,
  noun: 'acceptors',
  counts,
  epoch: ballot,
  isBookkeeping: command === null,
  hasNoWrite: command === null || 'members' in command || isRead(command.operation.kind),
});

const chosen = (data: Votes & Omit<Pvalue, 'ballot'>, { ballot }: Server): QuorumProgress =>
  accepting('Accepted', { ...data, ballot }, countsOf(2, data));

/** Each phase 1 quorum meets each phase 2 quorum of a lower ballot, also when their sizes differ. */
export const quorumPairing = defineQuorums<Server, typeof note>(multiPaxosNode.read, {
  pairs: [{ later: 'promise', earlier: 'accept', order: 'epoch' }],
  canDecide: (state, servers) => {
    const leader = multiPaxosNode.of(state);
    return isQuorum(2, servers, acceptorsAt(leader, slotOutOf(leader)), leader.quorums);
  },
  pending: (server) => {
    const { ballot, role, self } = server;
    const counts = quorumsOf(server)
      .slice(-1)
      .map((meter) => (meter.note ? { ...meter, note: `needs ${meter.note}` } : meter));
    if (counts.length === 0) return [];
    if (role === 'preparing')
      return [{ phase: 'promise', title: `Promises for ${self.id}`, counts, epoch: ballot }];
    const proposal = oldestProposal(server);
    return proposal ? [accepting('Acceptances of', proposal.pvalue, counts)] : [];
  },
  completed: {
    'become-leader': (data, { self }) => ({
      phase: 'promise',
      title: `Elected ${self.id}`,
      noun: 'promises',
      counts: countsOf(1, data),
      epoch: data.ballot,
    }),
    choose: chosen,
    'choose-without-effect': chosen,
  },
  accepted: (server, before) => {
    const { accepted, quorums } = server;
    if (accepted === before?.accepted) return [];
    return [...accepted.values()]
      .filter(({ ballot, slot }) => before?.accepted.get(slot)?.ballot !== ballot)
      .map((pvalue) => {
        const acceptors = acceptorsAt(server, pvalue.slot);
        return {
          ...accepting('Accepted', pvalue, countsOf(2, { acceptors, quorums, voters: [] })),
          isQuorum: (voters) => isQuorum(2, voters, acceptors, quorums),
        };
      });
  },
});
