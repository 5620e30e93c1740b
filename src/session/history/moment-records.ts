import type { EventRecord } from '../../sim/run/record.ts';
import type { Records } from '../../sim/run/records.ts';

/**
 * The number of interventions, and of key events' sentences, that are cached. `MAX_OTHERS` limits the records of other
 * narrated events.
 */
const MAX_RELEVANT = 8_000;
const MAX_OTHERS = 4_000;

const evictOldest = (cache: Map<number, unknown>, maxSize: number): void => {
  if (cache.size <= maxSize) return;
  const [oldest = 0] = cache.keys();
  cache.delete(oldest);
};

/**
 * Caches narrated events, which can be far apart and so slow to replay. A record keeps two states of its node in
 * memory, so for an older key event only the sentence is kept.
 */
export class NarratedEventCache {
  readonly #interventions = new Map<number, EventRecord>();
  readonly #others = new Map<number, EventRecord>();
  readonly #sentences = new Map<number, string>();

  /** Adds a narrated event, with its sentence if it is a key event. */
  keep(record: EventRecord, sentence: string | null): void {
    if (record.kind === 'intervention') {
      evictOldest(this.#interventions.set(record.index, record), MAX_RELEVANT);
      return;
    }
    evictOldest(this.#others.set(record.index, record), MAX_OTHERS);
    if (sentence !== null) evictOldest(this.#sentences.set(record.index, sentence), MAX_RELEVANT);
  }

  /** Whether an intervention's record or a key event's sentence is cached. */
  has(index: number): boolean {
    return this.#interventions.has(index) || this.#sentences.has(index);
  }

  /** Returns the sentence of a key event, if it is cached. */
  sentenceOf(index: number): string | undefined {
    return this.#sentences.get(index);
  }

  /** Discards events from this count on. */
  truncate(eventCount: number): void {
    for (const kept of [this.#interventions, this.#others, this.#sentences]) {
      for (const index of kept.keys()) if (index >= eventCount) kept.delete(index);
    }
  }

  /** Wraps a run's records so that cached ones are not recomputed. */
  of(records: Records): Pick<Records, 'at' | 'between'> {
    const at = (index: number): EventRecord | undefined =>
      this.#interventions.get(index) ?? this.#others.get(index) ?? records.at(index);
    return {
      at,
      between: (from, to) =>
        Array.from({ length: Math.max(0, to - from) }, (_, place) => at(from + place)).filter(
          (record) => record !== undefined,
        ),
    };
  }
}
