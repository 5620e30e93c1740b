import type { EventRecord } from './record.ts';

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
}

/** A monitor's work up to some event. */
export interface Examination extends Evidence {
  /** The plural of the case's name. */
  readonly plural: string;
  /** The obligation that is neither met nor missed, as a clause; null if there is none. */
  readonly pending: string | null;
}

type AtEvent = Pick<EventRecord, 'index'>;

/** Returns how many of these ascending event indexes are below `eventCount`. */
const countBefore = (indexes: readonly number[], eventCount: number): number => {
  let [low, high] = [0, indexes.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((indexes[middle] ?? 0) < eventCount) low = middle + 1;
    else high = middle;
  }
  return low;
};

/** Records a monitor's cases by event, so that any earlier moment of a run can be judged too. */
export class Tally {
  readonly #cases: Cases;
  readonly #counted: number[] = [];
  readonly #pendingFrom: number[] = [];
  readonly #pending: (string | null)[] = [];

  constructor(cases: Cases) {
    this.#cases = cases;
  }

  /** Counts one case that the monitor examined in this event. */
  count({ index }: AtEvent): void {
    this.#counted.push(index);
  }

  /** States what is pending from this event on, or null for nothing. */
  setPending({ index }: AtEvent, pending: string | null): void {
    if (pending === (this.#pending.at(-1) ?? null)) return;
    this.#pendingFrom.push(index);
    this.#pending.push(pending);
  }

  /** Returns the work done in the first `eventCount` events. */
  after(eventCount: number): Examination {
    const { noun, plural = `${noun}s`, result } = this.#cases;
    const count = countBefore(this.#counted, eventCount);
    const digits = String(count).replace(/\B(?=(\d{3})+$)/g, ',');
    const counted = `${digits} ${count === 1 ? noun : plural}`;
    return {
      count,
      text: result === undefined ? `${counted} checked` : `${counted}, ${result}`,
      plural,
      pending: this.#pending[countBefore(this.#pendingFrom, eventCount) - 1] ?? null,
    };
  }
}

/** Returns whether an event is a node's first start, which shows nothing about a protocol. */
export const isFirstStart = (record: EventRecord): boolean =>
  record.kind === 'start' && record.incarnation === 0;
