import { countBelow } from '../data/bisect.ts';
import type { Micros } from '../data/time.ts';
import type { EventRecord } from '../run/record.ts';

/** The cases that a check examined. */
export interface Evidence {
  readonly count: number;
  /** A phrase with the count: `3 elections, one leader in each`. */
  readonly text: string;
}

/** Names the cases that a monitor examines. */
export interface Cases {
  /** One case: `election`. */
  readonly noun: string;
  /** Defaults to the noun followed by an s. */
  readonly plural?: string;
  /** What was true of every case: `one leader in each`. */
  readonly result?: string;
  /** Describes the met cases if some were not: `answered` gives `1 of 2 requests answered`. */
  readonly verb?: string;
  /** Set if a case is the comparison of a copy with an earlier one, so that a single copy gives none. */
  readonly isCompared?: true;
}

/** A violation that a broken assumption explains, such as a deadline missed on a lossy network. */
export interface ExcusedViolation {
  readonly atEvent: number;
  readonly atMicros: Micros;
  readonly sentence: string;
  /** The broken assumption, as a clause. */
  readonly assumption: string;
}

/** A deadline that passed after the last event, so that no event could report it. */
export interface Overdue {
  readonly atMicros: Micros;
  readonly sentence: string;
  /** The broken assumption that explains it, as a clause; null if the monitor knows of none. */
  readonly assumption: string | null;
}

/** A monitor's work up to some event. */
export interface Examination extends Evidence {
  /** The plural of the case's name. */
  readonly plural: string;
  readonly isCompared?: true;
  /** The obligation that is neither met nor missed, as a clause; null if there is none. */
  readonly pending: string | null;
  /** The timing assumption that is broken at that moment, as a clause. */
  readonly assumption?: string;
  /** The first excused violation. */
  readonly excused?: ExcusedViolation;
  readonly overdue?: Overdue;
}

type AtEvent = Pick<EventRecord, 'index'>;

/** A clause that changes from event to event. */
class Clauses {
  readonly #from: number[] = [];
  readonly #clauses: (string | null)[] = [];

  set({ index }: AtEvent, clause: string | null): void {
    if (clause === (this.#clauses.at(-1) ?? null)) return;
    this.#from.push(index);
    this.#clauses.push(clause);
  }

  after(eventCount: number): string | null {
    return this.#clauses[countBelow(this.#from, eventCount) - 1] ?? null;
  }
}

const isSetup = (record: EventRecord): boolean =>
  isFirstStart(record) ||
  (record.atMicros === 0 &&
    record.kind === 'intervention' &&
    record.entry.intervention.kind === 'kill');

const digitsOf = (count: number): string => String(count).replace(/\B(?=(\d{3})+$)/g, ',');

/** Records a monitor's cases by event, so that any earlier moment of a run can be judged too. */
export class Tally {
  readonly findOverdue: (nowMicros: Micros) => Overdue | null;
  readonly #cases: Cases;
  readonly #counted: number[] = [];
  readonly #unmet: number[] = [];
  readonly #metLate: number[] = [];
  readonly #pending = new Clauses();
  readonly #assumption = new Clauses();
  #excused: ExcusedViolation | null = null;

  /** `findOverdue` checks the deadlines at a moment after the last event. It must change nothing. */
  constructor(cases: Cases, findOverdue: (nowMicros: Micros) => Overdue | null = () => null) {
    this.#cases = cases;
    this.findOverdue = findOverdue;
  }

  get hasExcused(): boolean {
    return this.#excused !== null;
  }

  /** Counts one case that the monitor examined in this event. A node's first start is never one, nor is a crash at time 0. */
  count(record: AtEvent | EventRecord): void {
    if (!('kind' in record && isSetup(record))) this.#counted.push(record.index);
  }

  /** Counts an obligation that ended without being met, such as a request that its client gave up. */
  countUnmet({ index }: AtEvent): void {
    this.#unmet.push(index);
  }

  /** Counts a case that was counted as unmet, and has been met after all. */
  countLate({ index }: AtEvent): void {
    this.#metLate.push(index);
    this.#counted.push(index);
  }

  /** States what is pending from this event on, or null for nothing. */
  setPending(record: AtEvent, pending: string | null): void {
    this.#pending.set(record, pending);
  }

  /** States which timing assumption is broken from this event on, or null for none. */
  setAssumption(record: AtEvent, assumption: string | null): void {
    this.#assumption.set(record, assumption);
  }

  /**
   * Records a violation that a broken assumption explains. Unlike a finding, it does not stop the monitor,
   * so it cannot hide a later violation of the guarantee.
   */
  excuse(
    { atMicros, index }: Pick<EventRecord, 'atMicros' | 'index'>,
    sentence: string,
    assumption: string,
  ): void {
    this.#excused ??= { atEvent: index, atMicros, sentence, assumption };
  }

  /** Returns the work done in the first `eventCount` events. */
  after(eventCount: number): Examination {
    const { isCompared, noun, plural = `${noun}s`, result, verb = 'completed' } = this.#cases;
    const count = countBelow(this.#counted, eventCount);
    const unmet = countBelow(this.#unmet, eventCount) - countBelow(this.#metLate, eventCount);
    const counted = `${digitsOf(count)} ${count === 1 ? noun : plural}`;
    const whole = result === undefined ? `${counted} checked` : `${counted}, ${result}`;
    const assumption = this.#assumption.after(eventCount);
    const excused = this.#excused;
    return {
      count,
      text:
        unmet === 0 ? whole : `${digitsOf(count)} of ${digitsOf(count + unmet)} ${plural} ${verb}`,
      plural,
      ...(isCompared && { isCompared }),
      pending: this.#pending.after(eventCount),
      ...(assumption !== null && { assumption }),
      ...(excused !== null && excused.atEvent < eventCount && { excused }),
    };
  }
}

/** Returns whether an event is a node's first start, which shows nothing about a protocol. */
export const isFirstStart = (record: EventRecord): boolean =>
  record.kind === 'start' && record.incarnation === 0;
