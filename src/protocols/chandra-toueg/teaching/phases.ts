import {
  type EmittedNote,
  formatCount,
  formatServers,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ifSound } from '../../families/agreement/narration.ts';
import { coordinatorOf, type Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

interface InRound {
  readonly instance: number;
  readonly round: number;
  readonly value: string;
}
type Note = EmittedNote<Server, InRound>;
type Step<Data = unknown> = PhaseStep<Server, InRound & Data>;

const subject = ({ data }: Note): string => `${data.instance} ${data.round}`;

/** Servers enter the next round without waiting for the decision. Such a round gets no stops once the instance is decided. */
const whileUndecided =
  <Data>(explain: (step: Step<Data>) => string) =>
  (step: Step<Data>): string | null =>
    step.cluster.where(({ instance }) => instance > step.data.instance).length > 0
      ? null
      : explain(step);

/** The four phases of a round. */
export const phases: TypedPhases<Server> = {
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: ['diverged'],
  play: { ack: 'whole', nack: 'whole' },
  stops: {
    estimate: {
      subject,
      when: ({ data, server }: Note) => data.round === 1 && server.waiting.length > 0,
      text: ({ data, node, server }: Step) =>
        `Phase 1: ${node} relays ${data.value} to the others, and starts consensus on it. Each server sends its ESTIMATE to ${coordinatorOf(server, 1)}, the coordinator of round 1.`,
    },
    proposal: {
      subject,
      text: whileUndecided<{ estimates: readonly { timestamp: number }[] }>(
        ({ data, node, server }) => {
          const latest = Math.max(...data.estimates.map(({ timestamp }) => timestamp));
          return `Phase 2: ${node} coordinates round ${data.round}, has ${formatCount(data.estimates.length, 'estimate')}, and sends PROPOSE with ${data.value}.${ifSound(server, latest > 0 ? `It was adopted in round ${latest}, so it may already be decided.` : 'No estimate comes from an earlier proposal.')}`;
        },
      ),
    },
    ack: {
      subject,
      text: whileUndecided(
        ({ data, nodes, server }: Step) =>
          `Phase 3: ${formatServers(nodes, 'replies', 'reply')} ACK in round ${data.round}.${ifSound(server, `An ACK means that ${data.value} is now the sender’s estimate, with timestamp ${data.round}, for later coordinators to find.`)}`,
      ),
    },
    nack: {
      subject,
      text: ({ data, nodes }: Step<{ suspect: NodeId }>) =>
        `${data.round > 1 ? `Having moved on to round ${data.round}` : 'In round 1'}, ${formatServers(nodes, 'suspects', 'suspect')} the coordinator ${data.suspect}, which has not answered a ping, and ${nodes.length > 1 ? 'leave' : 'leaves'} the round with a NACK instead of waiting.`,
    },
    'round-fails': {
      maxStops: 1,
      text: ({ node }: Step) =>
        `${node} has a NACK among its first replies, so it cannot decide, and moves to the next round.`,
    },
    decide: {
      notes: ['majority-acknowledges'],
      subject: ({ before }) => before.instance,
      text: ({ before, data, node }: Step<{ count: number }>) =>
        `Phase 4: ${node} has ${formatCount(data.count, 'ACK')}, including its own, so it decides instance ${before.instance} and broadcasts DECIDE.${before.self.incarnation > 0 ? ' Messages are retransmitted, so a restart loses no ACK.' : ''}`,
    },
  },
  skippedNotes: ['decided'],
};
