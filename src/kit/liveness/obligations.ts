import type { Micros } from '../../sim/data/time.ts';
import { type Cases, type Overdue, Tally } from '../../sim/protocol/evidence.ts';
import type { Monitor, MonitorSetup, MonitorWatch, Violation } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Property } from '../monitors/fact-monitors.ts';
import type { LivenessCircumstances } from './deadline.ts';

/** A missed obligation. */
export interface MissedObligation extends Violation {
  /** The broken timing assumption that explains it, as a clause; null if there is none. */
  readonly excuse: string | null;
}

/** Something that must eventually happen. */
export interface OpenObligation {
  /** A clause for the verdict while the obligation is open: `n2 has not replied to c1#3`. */
  readonly pending: string;
}

/** The deadlines of some obligations. */
export interface Deadlines<Open> {
  /** Returns infinity while the deadline is not running. `hasExcused` is set after the first excused miss. */
  readonly dueMicros: (obligation: Open, hasExcused: boolean) => Micros;
  /** Describes an obligation that is past its deadline. */
  readonly stall: (obligation: Open, nowMicros: Micros) => MissedObligation;
  /** Returns an overdue obligation with a later start, if progress has not been owed throughout. */
  readonly postpone?: (obligation: Open, nowMicros: Micros) => Open;
}

/**
 * The core of every liveness monitor. An obligation is open until it is met or misses its deadline.
 * The met ones are the verdict's evidence, and the property does not hold while one is open.
 */
export class Obligations<Open extends OpenObligation> {
  readonly #tally: Tally;
  readonly #deadlines: Deadlines<Open> | null;
  readonly #hasArisen: (obligation: Open) => boolean;
  /** Oldest first. */
  readonly #open = new Map<string, Open>();
  /** No obligation is due before this time. */
  #earliestDueMicros = Number.POSITIVE_INFINITY;
  #circumstances: LivenessCircumstances = { faults: null, isBlocked: false, assumption: null };
  #abandoned: string | null = null;

  /**
   * `deadlines` is null if the monitor keeps them itself. An obligation may be
   * added ahead of its cause; it is not pending until `hasArisen` is true of it.
   */
  constructor(
    cases: Cases,
    deadlines: Deadlines<Open> | null,
    hasArisen: (obligation: Open) => boolean = () => true,
  ) {
    this.#hasArisen = hasArisen;
    this.#tally = new Tally(cases, (nowMicros) => this.#findOverdue(nowMicros));
    this.#deadlines = deadlines;
  }

  get hasExcused(): boolean {
    return this.#tally.hasExcused;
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
    if (this.#open.delete(key)) this.count(record);
  }

  /** Counts an obligation that was met, and is not open, as evidence. */
  count(record: EventRecord): void {
    this.#tally.count(record);
    this.#abandoned = null;
    this.publish(record);
  }

  /** Closes an obligation that is no longer owed, such as that of a crashed server. */
  cancel(record: EventRecord, key: string): void {
    if (this.#open.delete(key)) this.publish(record);
  }

  /** Closes an obligation that was not met and never will be. The property is pending until another is met. */
  abandon(record: EventRecord, key: string, reason: string): void {
    if (!this.#open.delete(key)) return;
    this.#tally.countUnmet(record);
    this.#abandoned = reason;
    this.publish(record);
  }

  /** States the condition of the cluster. The property is pending while no progress is possible. */
  setCircumstances(record: EventRecord, circumstances: LivenessCircumstances): void {
    this.#circumstances = circumstances;
    this.#tally.setAssumption(record, circumstances.assumption);
    this.publish(record);
  }

  /** Returns a stall as the monitor's finding. An excused stall is recorded instead, and the monitor goes on. */
  report(record: EventRecord, { excuse, ...violation }: MissedObligation): Violation | null {
    if (excuse === null) return violation;
    this.#tally.excuse(record, violation.sentence, excuse);
    return null;
  }

  /** Must be called when a deadline may have become earlier. */
  reschedule(): void {
    this.#earliestDueMicros = Number.NEGATIVE_INFINITY;
  }

  /** Checks the deadlines before an event is applied, and reports the oldest obligation that is overdue. */
  check(record: EventRecord): Violation | null {
    const nowMicros = record.atMicros;
    if (this.#deadlines === null || nowMicros <= this.#earliestDueMicros) return null;
    let earliestMicros = Number.POSITIVE_INFINITY;
    for (const [key, open] of this.#open) {
      const obligation = this.#postponed(open, nowMicros);
      this.#open.set(key, obligation);
      const dueMicros = this.#dueMicrosOf(obligation);
      if (dueMicros < nowMicros)
        return this.report(record, this.#deadlines.stall(obligation, nowMicros));
      earliestMicros = Math.min(earliestMicros, dueMicros);
    }
    this.#earliestDueMicros = earliestMicros;
    return null;
  }

  /** Like `check`, for a moment after the last event, as in a silent deadlock. It changes nothing. */
  #findOverdue(nowMicros: Micros): Overdue | null {
    if (this.#deadlines === null || nowMicros <= this.#earliestDueMicros) return null;
    for (const open of this.#open.values()) {
      const obligation = this.#postponed(open, nowMicros);
      const atMicros = this.#dueMicrosOf(obligation);
      if (atMicros >= nowMicros) continue;
      const { assumption, excuse, sentence } = this.#deadlines.stall(obligation, nowMicros);
      return { atMicros, sentence, assumption: excuse ?? assumption ?? null };
    }
    return null;
  }

  #dueMicrosOf(obligation: Open): Micros {
    return this.#deadlines?.dueMicros(obligation, this.hasExcused) ?? Number.POSITIVE_INFINITY;
  }

  #postponed(obligation: Open, nowMicros: Micros): Open {
    if (this.#dueMicrosOf(obligation) >= nowMicros) return obligation;
    return this.#deadlines?.postpone?.(obligation, nowMicros) ?? obligation;
  }

  /** Makes these obligations the evidence of a monitor's observer. */
  attachTo(watch: MonitorWatch): MonitorWatch {
    return Object.assign(watch, { tally: this.#tally });
  }

  /** Records what is pending. Must be called when an obligation may have arisen. */
  publish(record: EventRecord): void {
    const { faults, isBlocked } = this.#circumstances;
    const open = this.#oldestPending();
    const obstacle = isBlocked
      ? (faults ?? 'no server reaches the servers that progress needs')
      : null;
    const waiting = open === null || faults === null ? open : `${open}; ${faults}`;
    this.#tally.setPending(record, waiting ?? obstacle ?? this.#abandoned);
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
