import {
  byNodeNumber,
  type EmittedNote,
  formatCount,
  formatServers,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import {
  compareZxids,
  formatChange,
  formatZxid,
  lastZxid,
  type Transaction,
  type Zxid,
} from '../algorithm/history.ts';
import type { Server, Vote } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

type Step<Data = unknown> = PhaseStep<Server, Data>;

const epoch = ({ server }: EmittedNote<Server>): number => server.acceptedEpoch;
const length = ({ server }: EmittedNote<Server>): number => server.history.length;

/** Says why the servers that follow a prospective leader preferred it. One that joined after the vote may be ahead of it. */
const explainWin = ({ cluster, node, server }: Step): string => {
  // A server that is a quorum by itself has won before anyone voted.
  if (server.self.rules['zab/majority'] === false) return '';
  const margins = cluster.running
    .filter(({ id, state }) => id !== node && state.vote.leader === node)
    .map(({ id, state }) => ({
      byHistory:
        server.currentEpoch - state.currentEpoch ||
        compareZxids(lastZxid(server.history), lastZxid(state.history)),
      byId: byNodeNumber(node, id),
    }));
  if (margins.length === 0 || margins.some(({ byHistory, byId }) => (byHistory || byId) < 0))
    return '';
  return margins.some(({ byHistory }) => byHistory === 0)
    ? ': no voter has a more recent history, and the highest ID breaks the tie'
    : ', because its history is more recent than any voter’s';
};

/** Election, discovery, synchronisation and broadcast. */
export const phases: TypedPhases<Server> = {
  decisions: ['lose-quorum', 'find-leader'],
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  play: { propose: 'whole' },
  stops: {
    'suspect-leader': {
      election: 'start',
      failure: (_, { before }) =>
        before.phase === 'broadcast'
          ? null
          : ['Election failed', 'the winner did not synchronise a quorum in time'],
      maxStops: 1,
      text: ({ nodes }: Step) =>
        `${formatServers(nodes, 'times out on the leader and sends', 'time out on the leader and send')} VOTE. The election favours the server with the most recent history.`,
    },
    'lose-quorum': {
      text: ({ node }: Step) =>
        `${node} has not heard from a quorum, so it steps down. The others may be electing a new leader.`,
    },
    'find-leader': {
      maxStops: 1,
      text: ({ data, nodes }: Step<Vote>) =>
        `${formatServers(nodes, 'finds', 'find')} that ${data.leader} already leads, and must synchronise with it before serving clients.`,
    },
    'propose-epoch': {
      election: 'step',
      subject: epoch,
      text: (step: Step) =>
        `${step.node} has won the vote${explainWin(step)}. In discovery, it sends NEWEPOCH ${step.server.acceptedEpoch} to get a quorum’s histories, and promises that shut out earlier leaders.`,
    },
    'select-history': {
      election: 'step',
      subject: epoch,
      text: ({ data, node }: Step<Vote>) =>
        `Synchronisation: ${node} picks its quorum’s latest history, and sends it in NEWLEADER. That history ${data.zxid.counter === 0 ? 'is empty' : `ends at ${formatZxid(data.zxid)}`}, and its followers must adopt it.`,
    },
    truncated: {
      text: ({ data, nodes }: Step<{ from: NodeId }>) =>
        `${formatServers(nodes, 'discards', 'discard')} the proposals that are not in the history of the leader ${data.from} (TRUNC).`,
    },
    'caught-up': {
      text: ({ data, nodes }: Step<{ from: NodeId }>) =>
        `${formatServers(nodes, 'copies', 'copy')} the missing transactions from ${data.from}’s NEWLEADER (DIFF).`,
    },
    elected: {
      notes: ['established'],
      subject: epoch,
      text: ({ data, node }: Step<{ count: number }>) =>
        `${formatCount(data.count, 'server stores', 'servers store')} ${node}’s history, so ${node} commits it with COMMIT-LD. Only now may it propose new writes.`,
    },
    forward: {
      text: ({ node, server }: Step) =>
        `${node} forwards the write to ${server.vote.leader}, which it believes to be the leader. Only the leader orders writes.`,
    },
    propose: {
      subject: length,
      text: ({ data, node }: Step<Transaction>) =>
        `The leader ${node} sends PROPOSE for ${formatChange(data)} with zxid ${formatZxid(data.zxid)}. That epoch and counter fix its place in the order.`,
    },
    acknowledge: {
      subject: length,
      text: ({ data, nodes }: Step<Zxid>) =>
        `${formatServers(nodes, 'logs', 'log')} ${formatZxid(data)} and ${nodes.length > 1 ? 'reply' : 'replies'} ACK. A follower may not deliver a proposal until the leader commits it.`,
    },
    commit: {
      subject: ({ server }) => server.delivered,
      text: ({ data, node }: Step<{ count: number; last: Transaction }>) =>
        `${node} knows that ${formatCount(data.count, 'server has', 'servers have')} logged ${formatChange(data.last)}, so it sends COMMIT. Each server delivers in zxid order.`,
    },
    'serve-read': {
      text: ({ data, node, server }: Step<{ zxid: Zxid }>) =>
        server.self.parameters.syncBeforeRead
          ? `${node} serves the read as of zxid ${formatZxid(data.zxid)}. The sync made it wait until it had delivered everything that the leader had proposed.`
          : `${node} serves the read from its own copy. No quorum is involved, so reads are fast but can be stale.`,
    },
  },
  commonStops: ['waiting', 'lost'],
};
