import {
  type EmittedNote,
  formatServers,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { ANSWERS, formatInput, type Input } from '../algorithm/programs.ts';
import type { Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';
import type { Answer, Waiting } from './notes.ts';

const subject = ({ data: { input } }: EmittedNote<Server, { input: Input }>): string =>
  `${input.origin} ${input.sequence}`;

const describeAnswer = ({
  before,
  data: { client, key, result },
  node,
}: PhaseStep<Server, Answer>): string => {
  if (result === ANSWERS.deadlocked)
    return `${node} finds a cycle through ${key} among the edges that it knows. More edges cannot remove a cycle, so it answers “deadlocked” at once.`;
  if (result === ANSWERS.unknown)
    return `${node} knows no cycle through ${key}. Another edge could close one, so it answers only “no cycle yet”.`;
  if (result === ANSWERS.live)
    return `${node} finds a path from the root to ${key}. More edges cannot remove a path, so “live” needs no coordination.`;
  const waitsFor = before.queries.get(client)?.waitsFor;
  if (waitsFor !== undefined)
    return `${node} now has every input that the ${waitsFor === 'barrier' ? 'COUNT replies announced' : 'manifest lists'}, so it answers “${result}”.`;
  const { parameters, rules } = before.self;
  return result !== ANSWERS.garbage && parameters.cart === 'sealed' && rules['calm/seal'] !== false
    ? `${node} already has every action in ${client}’s manifest, so it answers “${result}” without asking another server.`
    : `${node} answers “${result}” without coordination, although an input that it has not seen could make that wrong.`;
};

/** How inputs spread, and which queries wait for them. The theorem has no state chart. */
export const phases: TypedPhases<Server> = {
  decisions: ['manifest'],
  charts: [],
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(5),
  play: { accept: 'whole', barrier: 'whole', manifest: 'whole' },
  stops: {
    accept: {
      notes: ['store'],
      subject,
      when: ({ data, node }: EmittedNote<Server, { input: Input }>) => data.input.origin === node,
      text: ({ data, node }: PhaseStep<Server, { input: Input }>) =>
        `${node} stores the input ${formatInput(data.input)}, replies and sends it to the others. The set of inputs only grows, so this needs no coordination.`,
    },
    replicate: {
      notes: ['store'],
      subject,
      isResult: true,
      text: ({ data, nodes }: PhaseStep<Server, { input: Input }>) =>
        `${formatServers(nodes, 'receives', 'receive')} the input ${formatInput(data.input)} from ${data.input.origin}.`,
    },
    barrier: {
      text: ({ data, node }: PhaseStep<Server, Waiting>) =>
        `The query about ${data.key} is not monotone: one unseen input could reverse the answer. ${node} therefore sends BARRIER to every other server.`,
    },
    count: {
      notes: ['report-count'],
      maxStops: 1,
      text: ({ nodes }) =>
        `${formatServers(nodes, 'replies', 'reply')} with a COUNT of the inputs accepted there, so that the asking server can tell when it has them all.`,
    },
    manifest: {
      text: ({ data, node }: PhaseStep<Server, Waiting>) =>
        `${data.client}’s checkout carries a manifest of its actions, and ${node} lacks one of them. It waits, because an early answer might have to be retracted.`,
    },
    answered: {
      gapMicros: 0,
      subject: ({ data }: EmittedNote<Server, Answer>) => data.client,
      text: describeAnswer,
    },
  },
};
