import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { LinkSettings } from '../../sim/scenario/intervention.ts';
import { formatDuration } from '../presentation/words.ts';
import type { PendingDiskWrite } from './disk-writes.ts';
import { formatServers } from './reachability.ts';

/** A condition under which progress is not guaranteed. */
export interface BrokenAssumption {
  /** The condition, phrased to follow `with` or `after`: `50% message loss`. */
  readonly cause: string;
  /** What the guarantee needs instead. */
  readonly need: string;
}

/** Progress is guaranteed while at most this fraction of messages is lost or delayed. */
export const MAX_LOST = 0.2;

/** Progress is guaranteed while clocks are within this factor of real time. */
export const MAX_CLOCK_ERROR = 1.25;

/** Returns the factor by which a clock with this rate runs too fast or too slowly. */
export const clockErrorOf = (rate: number): number => Math.max(rate, 1 / rate);

const percent = (fraction: number): string => `${Number((100 * fraction).toPrecision(3))}%`;

/** The breaches that liveness monitors can report. */
export const brokenAssumptions = {
  hold: { cause: 'messages held back', need: 'progress needs timely delivery' },
  totalLoss: { cause: '100% message loss', need: 'progress needs messages to arrive' },
  noTime: { cause: 'these parameters', need: 'they leave no time for a round trip' },
  slow: (what: string, micros: Micros, patienceMicros: Micros): BrokenAssumption => ({
    cause: `${what} of up to ${formatDuration(micros)}`,
    need: `the guarantee allows ${formatDuration(patienceMicros)}`,
  }),
  lossyLinks: ({
    loss,
    reordering,
  }: Pick<LinkSettings, 'loss' | 'reordering'>): BrokenAssumption => ({
    cause: [
      ...(loss > 0 ? [`${percent(loss)} message loss`] : []),
      ...(reordering > 0 ? [`${percent(reordering)} reordering`] : []),
    ].join(' and '),
    need: `the guarantee allows ${percent(MAX_LOST)}`,
  }),
  lostMessages: (messages: string): BrokenAssumption => ({
    cause: `the loss of ${messages}`,
    need: 'the guarantee needs a period without loss',
  }),
  queue: (node: NodeId): BrokenAssumption => ({
    cause: `writes queuing at ${node}’s disk`,
    need: 'progress needs disks that keep up',
  }),
  slowWrite: ({ endMicros, node, startMicros }: PendingDiskWrite): BrokenAssumption => ({
    cause: `${node}’s disk write of up to ${formatDuration(endMicros - startMicros)}, begun at ${formatDuration(startMicros)}`,
    need: 'progress needs disks that keep up',
  }),
  clock: (node: NodeId, rate: number): BrokenAssumption => ({
    cause: `${node}’s clock running at ${rate} times its rate`,
    need: `the guarantee allows ${1 / MAX_CLOCK_ERROR} to ${MAX_CLOCK_ERROR}`,
  }),
  pause: (nodes: readonly NodeId[]): BrokenAssumption => ({
    cause: `a pause of ${formatServers(nodes)}`,
    need: 'progress needs servers that respond',
  }),
} as const;

/** Remembers the latest breach, and when it ended. */
export class LastBrokenAssumption {
  /** Infinite while the breach lasts, and 0 if there has been none. */
  untilMicros: Micros = 0;
  #breach: BrokenAssumption | null = null;
  #lingersMicros: Micros = 0;

  /** States the breach that is in force from now on, or null for none. */
  update(nowMicros: Micros, brokenAssumption: BrokenAssumption | null): void {
    if (brokenAssumption !== null)
      [this.#breach, this.untilMicros] = [brokenAssumption, Number.POSITIVE_INFINITY];
    else if (this.isInForce) this.untilMicros = Math.max(nowMicros, this.#lingersMicros);
  }

  /** States a breach that ends by itself at a known time. */
  linger(untilMicros: Micros, brokenAssumption: BrokenAssumption): void {
    this.#lingersMicros = Math.max(this.#lingersMicros, untilMicros);
    if (untilMicros > this.untilMicros)
      [this.#breach, this.untilMicros] = [brokenAssumption, untilMicros];
  }

  get isInForce(): boolean {
    return this.untilMicros === Number.POSITIVE_INFINITY;
  }

  /** The latest breach as a clause, or null if there has been none. */
  get clause(): string | null {
    return this.#breach && formatBrokenAssumption(this.#breach, this.isInForce);
  }
}

/** Formats a breach as the assumption of a verdict: `with 50% message loss: the guarantee allows 20%`. */
export const formatBrokenAssumption = (
  { cause, need }: BrokenAssumption,
  isInForce: boolean,
): string => `${isInForce ? 'with' : 'after'} ${cause}: ${need}`;
