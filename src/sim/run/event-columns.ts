import { bisect } from '../data/bisect.ts';
import type { Micros } from '../data/time.ts';
import type { EventRecord } from './record.ts';

/** The growth factor of a full column. It is small so that little capacity is wasted. */
const GROWTH = 1.5;

/** A compact index of all events. Full records are recovered by replay. */
export class EventColumns {
  #length = 0;
  #atMicros = new Float64Array(1_024);
  #cause = new Int32Array(1_024);
  #matters = new Uint8Array(1_024);

  get length(): number {
    return this.#length;
  }

  /** Adds the next event; `matters` marks a key event. */
  push({ atMicros, cause }: EventRecord, matters: boolean): void {
    if (this.#length === this.#atMicros.length) this.#widen();
    this.#atMicros[this.#length] = atMicros;
    this.#cause[this.#length] = cause;
    this.#matters[this.#length] = matters ? 1 : 0;
    this.#length += 1;
  }

  /** Returns an event's time, or undefined for an unknown event. */
  atMicrosOf(index: number): Micros | undefined {
    return index < this.#length ? this.#atMicros[index] : undefined;
  }

  /** Returns the index of an event's cause, or -1 if it has none. */
  causeOf(index: number): number {
    return index < this.#length ? (this.#cause[index] ?? -1) : -1;
  }

  /** Whether an event is a key event. */
  matters(index: number): boolean {
    return index < this.#length && this.#matters[index] === 1;
  }

  /** Returns the number of events at or before a time. */
  countUntil(micros: Micros): number {
    return bisect(this.#length, (index) => (this.#atMicros[index] ?? 0) <= micros);
  }

  /** Discards all events except the first `length`. */
  truncate(length: number): void {
    this.#length = Math.min(this.#length, length);
  }

  #widen(): void {
    const width = Math.ceil(this.#atMicros.length * GROWTH);
    this.#atMicros = widened(this.#atMicros, new Float64Array(width));
    this.#cause = widened(this.#cause, new Int32Array(width));
    this.#matters = widened(this.#matters, new Uint8Array(width));
  }
}

/** Copies a column into a wider one, and returns that. */
export const widened = <Column extends { set(values: Column): void }>(
  values: Column,
  wider: Column,
): Column => {
  wider.set(values);
  return wider;
};
