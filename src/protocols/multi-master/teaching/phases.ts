import {
  type EmittedNote,
  formatAtOnce,
  formatServers,
  isSameValue,
  type NodeId,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import type { Server } from '../algorithm/multi-master.ts';
import { condition, fate } from './endings.ts';
import { type Conflict, formatVector, formatWrite, type Written } from './notes.ts';

type Step<Data> = PhaseStep<Server, Data>;

const subject = ({ data }: EmittedNote<Server, Written>): string =>
  formatWrite(data.key, data.version);
const byPair = ({ data }: EmittedNote<Server, Conflict>): string =>
  [data.loser, data.winner]
    .map((each) => formatWrite(data.key, each))
    .sort()
    .join(' and ');

/** The phases of a write and of a conflict. */
export const phases: TypedPhases<Server> = {
  decisions: ['resolve-conflict'],
  charts: [],
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  play: { accept: 'whole', 'resolve-conflict': 'whole', 'keep-siblings': 'skip' },
  stops: {
    accept: {
      subject,
      text: (step: Step<Written>) =>
        `The master ${step.node} stores ${subject(step)}, replies ${formatAtOnce(step)} and sends UPDATE to the others. It does not check for a write at another master.`,
    },
    apply: {
      subject,
      text: (step: Step<Written>) =>
        `${formatServers(step.nodes, 'applies', 'apply')} ${subject(step)}. Its version vector ${formatVector(step.data.version)} shows no conflict with what is stored there.`,
    },
    'resolve-conflict': {
      subject: byPair,
      gapMicros: seconds(1),
      text: (step: Step<Conflict>) =>
        `${formatServers(step.nodes, 'finds', 'find')} that ${byPair(step)} are concurrent. Last writer wins: ${step.data.winner.stamp.time === step.data.loser.stamp.time ? `the timestamps tie, and ${step.node} keeps` : 'the higher timestamp belongs to'} ${formatWrite(step.data.key, step.data.winner)}.`,
    },
    'keep-siblings': {
      subject: byPair,
      gapMicros: seconds(1),
      text: (step: Step<Conflict>) =>
        `${formatServers(step.nodes, 'keeps', 'keep')} ${byPair(step)} as siblings, because neither version vector, ${formatVector(step.data.loser)} or ${formatVector(step.data.winner)}, dominates the other.`,
    },
    'catch-up': {
      maxStops: 2,
      when: ({ before, server }) =>
        [...server.items].some(
          ([key, { versions }]) => !isSameValue(versions, before.items.get(key)?.versions),
        ),
      text: ({ data, node }: Step<{ from: NodeId }>) =>
        `Anti-entropy: ${node} exchanges SYNC messages with ${data.from}, and receives the writes that it had missed.`,
    },
  },
};
