import { type EmittedNote, type Micros, seconds, type TypedPhases } from '../../../kit/internal.ts';
import { formatMillis, formatOffset } from '../algorithm/clock.ts';
import { type Sample, type Server, SOURCE } from '../algorithm/state.ts';
import { condition } from './endings.ts';

type Note<Data = unknown> = EmittedNote<Server, Data>;
type Correction = Note<{ byMicros: Micros }>;
type Average = Note<Record<'averageMicros' | 'kept' | 'total', number>>;

const subject = ({ node }: Note): string => node;
const isRequested = ({ operation }: Note): boolean => operation !== null;

/** Routine polls get no stop, unless they find more than a message delay could explain. */
const isNotable = (note: Note, offsetMicros: Micros): boolean =>
  isRequested(note) || Math.abs(offsetMicros) > note.server.self.parameters.maxDelay;

const correction = {
  subject,
  maxStops: 2,
  // The Berkeley master's own correction is the average, which has its stop.
  when: (note: Correction) => note.node !== SOURCE && isNotable(note, note.data.byMicros),
};

/** The phases of one measurement and correction. */
export const phases: TypedPhases<Server> = {
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  skippedNotes: ['synchronised'],
  play: { sample: 'whole' },
  stops: {
    poll: {
      subject,
      when: isRequested,
      text: ({ node }) =>
        `${node} notes the time on its own clock and sends POLL, so that it can measure the round trip when TIME comes back.`,
    },
    sample: {
      subject,
      maxStops: 2,
      when: (note: Note<Sample>) => isNotable(note, note.data.offsetMicros),
      text: ({ data, node, server }: Note<Sample>) =>
        `TIME reaches ${node} after a round trip of ${formatMillis(data.delayMicros)}. ${server.self.rules['clock-sync/half-round-trip'] === false ? 'Ignoring that delay' : 'Assuming that the reply took half of that'}, it estimates that ${data.peer} is ${formatMillis(Math.abs(data.offsetMicros))} ${data.offsetMicros < 0 ? 'behind' : 'ahead'}.`,
    },
    'too-slow': {
      maxStops: 1,
      text: ({ data, node }: Note<Sample>) =>
        `${node} discards a sample with a round trip of ${formatMillis(data.delayMicros)}, because its error could be half as large as that.`,
    },
    filtered: {
      when: isRequested,
      text: ({ node }) =>
        `${node}’s clock filter keeps an earlier sample, whose error bound is smaller.`,
    },
    average: {
      when: (note: Average) =>
        isRequested(note) ||
        note.server.samples.some(({ offsetMicros }) => isNotable(note, offsetMicros)),
      text: ({ data, node }: Average) =>
        `No clock is the reference, so the master ${node} averages ${data.kept} of ${data.total} clocks to ${formatOffset(data.averageMicros)} and sends out corrections.`,
    },
    step: {
      ...correction,
      text: ({ data, node }: Correction) =>
        `${node} steps its clock by ${formatOffset(data.byMicros)} at once. ${data.byMicros > 0 ? 'A step forwards keeps its timestamps in order.' : 'Its time runs backwards, so a later event can get an earlier timestamp.'}`,
    },
    slew: {
      ...correction,
      text: ({ data, node }: Correction) =>
        data.byMicros === 0
          ? null
          : `${node} slews its clock by ${formatOffset(data.byMicros)}: it runs ${data.byMicros < 0 ? 'slow for a while, because a step back would repeat timestamps' : 'fast for a while, so that its time does not jump'}.`,
    },
  },
};
