import {
  type EmittedNote,
  formatList,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ifSound, keepsRules } from '../../families/agreement/narration.ts';
import { formatHistory, type History } from '../algorithm/history.ts';
import { quorumsOf, type Server, type Vote } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';

type Note = EmittedNote<Server, Vote>;
type Step<Data = unknown> = PhaseStep<Server, Vote & Data>;

const ballot = ({ server }: Note): number => server.promised;
const bracket = (history: History): string => `[${formatHistory(history, 3)}]`;
const isAppended = ({ before, data }: Note): boolean =>
  data.kind === 'fast' && data.ballot === before.vote.ballot;

/** Lists each acceptor's last vote of a step, grouped by history. */
const formatVotes = ({ nodes, notes }: Step): string => {
  const last = new Map(notes.map(({ data, node }) => [node, bracket(data.history)]));
  return [...new Set(last.values())]
    .map(
      (history) =>
        `${formatServers(
          nodes.filter((id) => last.get(id) === history),
          'votes',
          'vote',
        )} for ${history}`,
    )
    .join('; ');
};

/** Fast votes, collision recovery and classic ballots. */
export const phases: TypedPhases<Server> = {
  decisions: ['collision', 'learned'],
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  play: { learned: 'whole', collision: 'whole' },
  stops: {
    'fast-vote': {
      notes: ['vote'],
      when: isAppended,
      subject: ({ data }: Note) => data.history.length,
      text: (step: Step) =>
        `In a fast ballot, each acceptor appends commands as they arrive, bypassing the leader: ${formatVotes(step)}.`,
    },
    collision: {
      subject: ballot,
      text: ({ data, node, server }: Step<Record<'own' | 'other', History>>) =>
        `${node} sees a collision: ${bracket(data.own)} and ${bracket(data.other)} order conflicting commands differently. It sends PREPARE for ballot ${server.promised} to settle the order.`,
    },
    'classic-ballot': {
      subject: ballot,
      maxStops: 2,
      text: ({ data, node, server }: Step) =>
        `${node} has not learned a command in time, so it sends PREPARE for classic ballot ${data.ballot}, which needs ${quorumsOf(server).classic} acceptors.`,
    },
    'order-commands': {
      subject: ballot,
      text: ({ node, server }: Step) =>
        `${node} has a quorum’s histories, and sends one order in ACCEPT: ${bracket(server.vote.history)}.${ifSound(server, 'Whatever may already be chosen comes first.')}`,
    },
    'append-classic': {
      subject: ballot,
      text: ({ node, server }: Step) =>
        `Ballot ${server.promised} is classic, so only its leader ${node} appends commands. It sends ${bracket(server.vote.history)} in ACCEPT.`,
    },
    vote: {
      when: ({ server }: Note) => server.leading === null,
      subject: ballot,
      text: (step: Step) =>
        `Following the leader of ballot ${step.data.ballot}, ${formatVotes(step)}.`,
    },
    learned: {
      text: ({ data, notes, server }: Step<{ text: string }>) =>
        `The learners execute ${formatList([...new Set(notes.map((each) => each.data.text))])}. A command is chosen once ${quorumsOf(server)[data.kind]} VOTEs contain it${keepsRules(server) ? ', after the same conflicting commands' : ''}.`,
    },
  },
  skippedNotes: ['retransmit'],
};
