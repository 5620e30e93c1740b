import { defineNotes, type Micros, type NodeId } from '../../../kit/internal.ts';
import { formatMillis, formatOffset } from '../algorithm/clock.ts';
import type { Sample } from '../algorithm/state.ts';

interface Correction {
  readonly id: NodeId;
  readonly byMicros: Micros;
}
interface Average {
  readonly averageMicros: Micros;
  readonly kept: number;
  readonly total: number;
}
interface Bounds {
  readonly errorMicros: Micros;
  readonly bestMicros: Micros;
}

const correctionLabel =
  (verb: string) =>
  ({ byMicros, id }: Correction): string =>
    `${id} ${verb} ${formatOffset(byMicros)}`;

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  poll: {},
  unmatched: {
    rule: 'clock-sync/match-reply',
    text: ({ peer }: { peer: NodeId }) => `ignores a reply from ${peer} to an earlier poll`,
  },
  sample: {
    text: ({ errorMicros, offsetMicros, peer }: Sample) =>
      `estimates ${peer}’s offset as ${formatOffset(offsetMicros)} ± ${formatMillis(errorMicros)}`,
    values: ({ delayMicros, offsetMicros }: Sample) =>
      `δ = ${formatMillis(delayMicros)}, θ = ${formatOffset(offsetMicros)}`,
  },
  'too-slow': {
    rule: 'clock-sync/discard-slow',
    outcome: 'refused',
    label: 'slow reply',
    text: ({ delayMicros }: Sample) =>
      `discards the sample, because its round trip took ${formatMillis(delayMicros)}`,
  },
  filtered: {
    rule: 'clock-sync/clock-filter',
    outcome: 'refused',
    label: 'sample filtered',
    text: 'keeps an earlier sample, which has a smaller error bound',
    values: ({ bestMicros, errorMicros }: Bounds) =>
      `${formatMillis(errorMicros)} > ${formatMillis(bestMicros)}`,
  },
  average: {
    text: ({ averageMicros, kept, total }: Average) =>
      `averages ${kept} of ${total} clocks to ${formatOffset(averageMicros)}`,
  },
  'stale-adjustment': {
    rule: 'clock-sync/adjust-once',
    text: 'ignores an adjustment, because it has corrected its clock since it was read',
  },
  step: {
    outcome: 'committed',
    label: correctionLabel('steps'),
    text: ({ byMicros }: Correction) => `steps its clock by ${formatOffset(byMicros)}`,
  },
  slew: {
    outcome: 'committed',
    label: correctionLabel('slews'),
    text: ({ byMicros }: Correction) =>
      byMicros === 0
        ? 'needs no correction'
        : `starts to slew its clock by ${formatOffset(byMicros)}`,
  },
  synchronised: {
    outcome: 'converged',
    label: ({ id }: { id: NodeId }) => `${id} synchronised`,
    text: 'has completed its first correction and is synchronised',
  },
});
