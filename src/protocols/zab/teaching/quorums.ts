import {
  countAmong,
  defineQuorums,
  type NodeId,
  type QuorumProgress,
} from '../../../kit/internal.ts';
import { formatChange } from '../algorithm/history.ts';
import { quorumSize, type Server } from '../algorithm/state.ts';
import { zabNode } from '../algorithm/zab.ts';
import { pendingQuorum } from './explain.ts';
import type { note } from './notes.ts';

const tallyOf = (
  server: Server,
  phase: Server['phase'],
  title: string,
  replied: Iterable<NodeId>,
): QuorumProgress => ({
  phase,
  title,
  noun: 'servers',
  counts: [countAmong([server.self.id, ...server.self.peers], quorumSize(server), [...replied])],
  epoch: server.acceptedEpoch,
});

/**
 * A new leader takes its history from a quorum, which meets each quorum that acknowledged a proposal.
 * The paper synchronises that same quorum (§IV). Here the first to reply may differ, so both are paired.
 */
export const quorumPairing = defineQuorums<Server, typeof note>(zabNode.read, {
  pairs: [
    { later: 'discovery', earlier: 'broadcast', order: 'epoch' },
    { later: 'synchronisation', earlier: 'broadcast', order: 'epoch' },
  ],
  pending: (server) => {
    const { delivered, phase, self, vote } = server;
    const meter = pendingQuorum(server);
    // Every looking server counts the votes for its choice, but only the candidate's own count elects it.
    if (meter === null || (phase === 'election' && vote.leader !== self.id)) return [];
    if (phase === 'broadcast')
      return [
        {
          ...tallyOf(server, phase, `ACKs for ${meter.label}`, meter.have),
          subject: delivered + 1,
        },
      ];
    const title =
      phase === 'election' ? `Votes for ${vote.leader}` : `${meter.label} for ${self.id}`;
    return [tallyOf(server, phase, title, meter.have)];
  },
  completed: {
    'propose-epoch': (_, server) =>
      tallyOf(server, 'connecting', `Connected to ${server.self.id}`, server.reportedEpochs.keys()),
    'select-history': (_, server) =>
      tallyOf(
        server,
        'discovery',
        `Promised epoch ${server.acceptedEpoch}`,
        [...server.epochAcks].flatMap(([id, { isPromise }]) => (isPromise ? id : [])),
      ),
    established: (_, server) =>
      tallyOf(
        server,
        'synchronisation',
        `Established ${server.self.id}`,
        server.acknowledged.keys(),
      ),
    commit: ({ last }, server) => {
      const { acknowledged, delivered } = server;
      const logged = [...acknowledged].flatMap(([id, length]) => (length >= delivered ? id : []));
      return {
        ...tallyOf(server, 'broadcast', `Committed ${formatChange(last)}`, logged),
        subject: delivered,
        decides: { slot: delivered, value: formatChange(last) },
      };
    },
  },
});
