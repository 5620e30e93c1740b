import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { Tally } from '../../sim/protocol/evidence.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import {
  brokenAssumptions,
  formatBrokenAssumption,
  LastBrokenAssumption,
} from '../liveness/broken-assumptions.ts';
import { Reachability } from '../liveness/reachability.ts';
import { Timeliness } from '../liveness/timeliness.ts';
import { formatCount, formatDuration } from '../presentation/words.ts';

/** The longest round trip, with disk writes, for which a specification's deadlines are guaranteed. */
const MAX_ROUND_TRIP = milliseconds(100);

/** A period in which all servers were alive and connected, and no fault was injected or repaired. */
export interface HealthyPeriod {
  /** Infinite if there is no such period now. */
  readonly sinceMicros: Micros;
  /** The deadline, stretched by the round trip if the network was slow. */
  readonly boundMicros: Micros;
  /** The slowness, loss or pause that excuses a missed deadline, as a clause; null if there was none. */
  readonly excuse: string | null;
}

/** Tracks since when the cluster has been healthy. */
export class Health {
  readonly #nodes: MonitorSetup['nodes'];
  readonly #deadlineMicros: Micros;
  readonly #reach: Reachability;
  readonly #timeliness: Timeliness;
  readonly #breach = new LastBrokenAssumption();
  #connectedMicros: Micros = Number.POSITIVE_INFINITY;
  #slowdown = 1;
  #lostMessages = 0;
  #lostAtMicros: Micros = 0;

  constructor(setup: MonitorSetup, deadlineMicros: Micros) {
    this.#nodes = setup.nodes;
    this.#deadlineMicros = deadlineMicros;
    this.#reach = new Reachability(setup.nodes);
    this.#timeliness = new Timeliness(setup, this.#reach);
  }

  /** The period that the guarantee covers, followed by a longer one that it does not, if there is one. */
  get periods(): readonly HealthyPeriod[] {
    const connectedMicros = this.#connectedMicros;
    const timelyMicros = Math.max(connectedMicros, this.#breach.untilMicros, this.#lostAtMicros);
    const owed = { sinceMicros: timelyMicros, boundMicros: this.#deadlineMicros, excuse: null };
    if (timelyMicros === connectedMicros) return [owed];
    const excuse = this.#breach.isInForce
      ? this.#breach.clause
      : formatBrokenAssumption(
          brokenAssumptions.lostMessages(formatCount(this.#lostMessages, 'message')),
          false,
        );
    const boundMicros = Math.ceil(this.#deadlineMicros * this.#slowdown);
    return [owed, { sinceMicros: connectedMicros, boundMicros, excuse }];
  }

  /** Returns the first of `periods` that had lasted for its whole deadline at the given time. */
  settledAt(atMicros: Micros): HealthyPeriod | undefined {
    return this.periods.find((each) => each.sinceMicros <= atMicros - each.boundMicros);
  }

  readonly observe = (record: EventRecord): void => {
    if (record.kind === 'lost' && record.reason === 'loss') {
      this.#lostMessages += 1;
      this.#lostAtMicros = record.atMicros;
      return;
    }
    const isFault =
      record.kind === 'lost' ||
      (record.kind === 'intervention' && record.entry.intervention.kind !== 'operation');
    this.#timeliness.observe(record);
    if (!this.#reach.observe(record) && !isFault) return;
    const isConnected = this.#reach.connectsAll(this.#nodes);
    this.#connectedMicros = isConnected ? record.atMicros : Number.POSITIVE_INFINITY;
    const { brokenAssumption, roundTripMicros } = this.#timeliness.pace(this.#nodes);
    const paused = this.#reach.serversThatAre('paused');
    this.#slowdown = Math.max(1, roundTripMicros / MAX_ROUND_TRIP);
    const slowness =
      this.#slowdown > 1
        ? brokenAssumptions.slow('round trips', roundTripMicros, MAX_ROUND_TRIP)
        : null;
    this.#breach.update(
      record.atMicros,
      paused.length > 0 ? brokenAssumptions.pause(paused) : (brokenAssumption ?? slowness),
    );
  };
}

/** Says how long the cluster has been healthy, to follow `although` or `and`. */
export const describeHealth = ({ boundMicros, excuse }: HealthyPeriod): string =>
  `all servers have since been ${excuse === null ? 'running and ' : ''}connected for ${formatDuration(boundMicros)}`;

/** Returns a missed deadline as a finding, or records it as excused and returns null. */
export const reportMiss = (
  tally: Tally,
  record: EventRecord,
  { excuse }: HealthyPeriod,
  sentence: string,
): string | null => {
  if (excuse === null) return sentence;
  tally.excuse(record, sentence, excuse);
  return null;
};
