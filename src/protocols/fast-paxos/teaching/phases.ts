import {
  type EmittedNote,
  formatList,
  formatServers,
  inNodeOrder,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ifSound } from '../../families/agreement/narration.ts';
import { kindOf, quorumOf, quorumsOf } from '../algorithm/rounds.ts';
import type { Server, Vote } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

type Note = EmittedNote<Server, Vote>;
type Step<Data = unknown> = PhaseStep<Server, Vote & Data>;
type Reports = { readonly votes: readonly (Vote | null)[] };

const subject = ({ data }: Note): number => data.round;
const formatVotes = ({ notes }: Step): string =>
  [...new Set(notes.map(({ data }) => data.value))]
    .map(
      (value) =>
        `${formatServers(inNodeOrder(notes.filter(({ data }) => data.value === value).map(({ node }) => node)), 'votes', 'vote')} for ${value}`,
    )
    .join('; ');
const formatReports = ({ votes }: Reports): string =>
  formatList(votes.map((vote) => vote?.value ?? 'none').sort());

/** The fast round, collision recovery and classic rounds. */
export const phases: TypedPhases<Server> = {
  decisions: ['learned'],
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  play: { 'fast-vote': 'whole', collision: 'whole', 'pick-value': 'whole' },
  stops: {
    'fast-vote': {
      notes: ['voted'],
      when: ({ data }: Note) => data.round === 1,
      subject,
      text: (step: Step) =>
        `In the fast round, acceptors take a value straight from a client: ${formatVotes(step)}. A value needs ${quorumOf(step.server, 1)} VOTEs.`,
    },
    collision: {
      text: ({ data, node }: Step<Reports>) =>
        `${node} sees votes for ${formatReports(data)} in the fast round. This is a collision: the votes are split, so a fast quorum may never form.`,
    },
    prepare: {
      notes: ['prepared'],
      subject,
      maxStops: 2,
      text: ({ data, node, server }: Step) =>
        `${node} has learned no value, so it sends PREPARE for classic round ${data.round}, which needs ${quorumsOf(server).classic} acceptors.`,
    },
    promise: {
      subject,
      maxStops: 2,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'promises', 'promise')} not to vote below round ${data.round}. Each PROMISE reports the acceptor’s last vote.`,
    },
    'pick-value': {
      subject,
      text: ({ data, node, server }: Step<Reports>) =>
        `Given the votes ${formatReports(data)}, ${node} sends ACCEPT with ${data.value} for round ${data.round}.${ifSound(server, 'This choice is safe: no other value can have been chosen, whatever the rest voted.')}`,
    },
    vote: {
      notes: ['voted'],
      when: ({ data, server }: Note) => server.started !== data.round,
      subject,
      text: (step: Step) =>
        `${formatVotes(step)} in ${kindOf(step.server, step.data.round)} round ${step.data.round}, in which ${quorumOf(step.server, step.data.round)} matching VOTEs choose a value.`,
    },
    learned: {
      isResult: true,
      subject: ({ data }: Note) => data.value,
      text: ({ data, nodes }: Step) =>
        `${formatServers(nodes, 'learns', 'learn')} that ${data.value} is chosen, from a quorum of matching VOTEs in one round.`,
    },
  },
  skippedNotes: ['retransmit'],
};
