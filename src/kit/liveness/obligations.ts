import { type Cases, Tally } from '../../sim/evidence.ts';
import type { Monitor, MonitorSetup, MonitorWatch } from '../../sim/protocol.ts';
import type { EventRecord } from '../../sim/record.ts';
import type { Micros } from '../../sim/time.ts';
import type { Property } from '../monitors/fact-monitors.ts';

/** Something that must eventually happen. */
export interface OpenObligation {
  /** A clause for the verdict while the obligation is open: `n2 has not replied to c1#3`. */
  readonly pending: string;
}

/**
 * The core of every liveness monitor. An obligation is open until it is met or misses its deadline.
 * The met ones are the verdict's evidence, and the property does not hold while one is open.
 */
export class Obligations<Open extends OpenObligation> {
  readonly #tally: Tally;
  readonly #dueMicrosOf: (obligation: Open) => Micros;
  readonly #hasArisen: (obligation: Open) => boolean;
  /** Oldest first. */
  readonly #open = new Map<string, Open>();
  /** No obligation is due before this time. */
  #earliestDueMicros = Number.POSITIVE_INFINITY;
  #obstacle: string | null = null;
  #abandoned: string | null = null;

  /**
   * `dueMicrosOf` returns infinity while an obligation's deadline is not running. An obligation may be
   * added ahead of its cause; it is not pending until `hasArisen` is true of it.
   */
  constructor(
    cases: Cases,
    dueMicrosOf: (obligation: Open) => Micros,
    hasArisen: (obligation: Open) => boolean = () => true,
  ) {
    this.#hasArisen = hasArisen;
    this.#tally = new Tally(cases);
    this.#dueMicrosOf = dueMicrosOf;
  }

  /** The open obligations by key, oldest first. */
  get open(): ReadonlyMap<string, Open> {
    return this.#open;
  }

  /** Opens an obligation, unless one with this key is open. */
  add(record: EventRecord, key: string, obligation: Open): void {
    if (this.#open.has(key)) return;
    this.#open.set(key, obligation);
    this.#earliestDueMicros = Math.min(this.#earliestDueMicros, this.#dueMicrosOf(obligation));
    this.publish(record);
  }

  /** Closes an obligation, if it is open, and counts it as evidence. */
  meet(record: EventRecord, key: string): void {
    if (!this.#open.delete(key)) return;
    this.#tally.count(record);
    this.#abandoned = null;
    this.publish(record);
  }

  /** Closes an obligation that is no longer owed, such as that of a crashed server. */
  cancel(record: EventRecord, key: string): void {
    if (this.#open.delete(key)) this.publish(record);
  }

  /** Closes an obligation that can no longer be judged. The property is pending until another is met. */
  abandon(record: EventRecord, key: string, reason: string): void {
    if (!this.#open.delete(key)) return;
    this.#abandoned = reason;
    this.publish(record);
  }

  /** States why no progress is possible, or null if some is. The property is pending meanwhile. */
  setObstacle(record: EventRecord, obstacle: string | null): void {
    if (obstacle === this.#obstacle) return;
    this.#obstacle = obstacle;
    this.publish(record);
  }

  /** Must be called when a deadline may have become earlier. */
  reschedule(): void {
    this.#earliestDueMicros = Number.NEGATIVE_INFINITY;
  }

  /** Returns the oldest obligation past its deadline, or null. `postpone` may first move that deadline. */
  missedAt(nowMicros: Micros, postpone?: (obligation: Open) => void): Open | null {
    if (nowMicros <= this.#earliestDueMicros) return null;
    let earliestMicros = Number.POSITIVE_INFINITY;
    for (const obligation of this.#open.values()) {
      if (this.#dueMicrosOf(obligation) < nowMicros) postpone?.(obligation);
      const dueMicros = this.#dueMicrosOf(obligation);
      if (dueMicros < nowMicros) return obligation;
      earliestMicros = Math.min(earliestMicros, dueMicros);
    }
    this.#earliestDueMicros = earliestMicros;
    return null;
  }

  /** Makes these obligations the evidence of a monitor's observer. */
  attachTo(watch: MonitorWatch): MonitorWatch {
    return Object.assign(watch, { tally: this.#tally });
  }

  /** Records what is pending. Must be called when an obligation may have arisen. */
  publish(record: EventRecord): void {
    this.#tally.setPending(record, this.#obstacle ?? this.#oldestPending() ?? this.#abandoned);
  }

  #oldestPending(): string | null {
    for (const obligation of this.#open.values())
      if (this.#hasArisen(obligation)) return obligation.pending;
    return null;
  }
}

/** Creates a liveness monitor with the deadline `within`. */
export const livenessMonitor = (
  property: Property,
  within: (setup: MonitorSetup) => Micros,
  watch: (setup: MonitorSetup) => MonitorWatch,
): Monitor => ({ ...property, kind: 'always', isAboutTime: true, boundMicros: within, watch });
