import {
  compareCount,
  defineNotes,
  formatDuration,
  type Micros,
  type NodeId,
} from '../../../kit/internal.ts';
import { type Batch, formatBatch } from '../algorithm/state.ts';

/** A step of a round, which the figure shows as a cell of its table. `value` abbreviates `batch`. */
interface RoundStep {
  readonly instance: number;
  readonly round: number;
  readonly batch: Batch;
  readonly value: string;
  readonly timestamp: number;
}
type Decision = Pick<RoundStep, 'instance' | 'batch' | 'value'>;
interface Suspicion {
  readonly suspect: NodeId;
}

/** Emits one of the protocol's notes. */
export const note = defineNotes({
  relay: {},
  'start-instance': { values: ({ instance }: { instance: number }) => `k = ${instance}` },
  estimate: {
    section: '§6.2, phase 1',
    text: ({ batch, round, timestamp }: RoundStep) =>
      `enters round ${round} with ${formatBatch(batch)} (timestamp ${timestamp})`,
  },
  'await-estimates': { values: compareCount },
  proposal: {
    quorum: ['estimate'],
    rule: 'chandra-toueg/largest-timestamp',
    important: true,
    text: ({ batch, round }: RoundStep) => `proposes ${formatBatch(batch)} in round ${round}`,
    values: ({ estimates }: { estimates: readonly Pick<RoundStep, 'batch' | 'timestamp'>[] }) =>
      estimates.map(({ batch, timestamp }) => `${formatBatch(batch)} (ts ${timestamp})`).join('; '),
  },
  ack: {
    rule: 'chandra-toueg/adopt-and-stamp',
    text: ({ batch }: RoundStep) => `acknowledges ${formatBatch(batch)}`,
  },
  nack: {
    rule: 'chandra-toueg/suspect',
    outcome: 'suspected',
    label: ({ suspect }: Suspicion) => `${suspect} suspected`,
    text: ({ suspect }: Suspicion) => `suspects ${suspect} and sends NACK`,
    callout: ({ suspect }: Suspicion) => `No answer from ${suspect}`,
  },
  'await-replies': { values: compareCount },
  'majority-acknowledges': { values: compareCount },
  'round-fails': { values: compareCount },
  decided: {
    quorum: ['ack'],
    section: '§6.2, phase 4',
    outcome: 'committed',
    label: ({ value }: Decision) => `${value} decided`,
    text: ({ batch, instance }: Decision) =>
      `decides ${formatBatch(batch)} in instance ${instance}`,
  },
  deliver: { values: ({ batch }: { batch: Batch }) => formatBatch(batch) },
  suspect: {},
  'trusted-again': {
    rule: 'chandra-toueg/grow-timeouts',
    outcome: 'recovered',
    label: ({ suspect }: Suspicion) => `${suspect} trusted`,
    text: ({ suspect }: Suspicion) => `stops suspecting ${suspect}`,
  },
  'grow-timeout': {
    text: ({ timeoutMicros }: { timeoutMicros: Micros }) =>
      `increases its timeout to ${formatDuration(timeoutMicros)}`,
    values: ({ roundTripMicros }: { roundTripMicros: Micros }) =>
      `round trip ${formatDuration(roundTripMicros)}`,
  },
});
