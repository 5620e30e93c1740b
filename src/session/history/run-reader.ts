import type { NodeDescription } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Data derived from a run's events, which it receives once each and in order. */
export interface DerivedEventIndex {
  /** The number of events indexed. */
  readonly eventCount: number;
  /** Adds the next event. */
  take(record: EventRecord): void;
  /** Discards events from this count on. It may discard more. */
  truncate(eventCount: number): void;
}

/** Receives events up to the current time and no later ones. */
export interface EventObserver {
  observe(record: EventRecord): void;
}

interface Observing {
  readonly observer: EventObserver;
  readonly fromEvent: number;
  told: number;
}

/** The input for creating an index. */
export type EventIndexContext = Pick<Run, 'protocol' | 'scenario'>;

/** The run members that a reader uses. */
export type RunDataForIndexes = EventIndexContext & Pick<Run, 'records' | 'eventCount'>;

/** Wraps a protocol so that `describeNode` caches its last result. */
const describingOnce = (protocol: Protocol): Protocol => {
  let last: { readonly state: NodeState; readonly description: NodeDescription } | null = null;
  return {
    ...protocol,
    describeNode: (state) => {
      if (last?.state !== state) last = { state, description: protocol.describeNode(state) };
      return last.description;
    },
  };
};

/**
 * Feeds a run's events to indexes and observers. When the past changes, it truncates the indexes and
 * restarts affected observers.
 */
export class RunEventDispatcher {
  /** Set during a long seek, when background reading would only slow the simulation down. */
  isSuspended = false;
  readonly #run: RunDataForIndexes;
  readonly #protocol: Protocol;
  readonly #indexes = new Map<(told: EventIndexContext) => DerivedEventIndex, DerivedEventIndex>();
  readonly #observings = new Map<(scenario: Scenario) => EventObserver, Observing>();
  #revision = 0;

  constructor(run: RunDataForIndexes) {
    this.#run = run;
    this.#protocol = describingOnce(run.protocol);
  }

  /** Returns the index created by `begin`, creating it on first use. */
  eventIndex<Kind extends DerivedEventIndex>(begin: (told: EventIndexContext) => Kind): Kind {
    // The index stored under `begin` was created by it, so the cast is safe.
    const known = this.#indexes.get(begin) as Kind | undefined;
    if (known !== undefined) return known;
    const begun = begin({ protocol: this.#protocol, scenario: this.#run.scenario });
    this.#indexes.set(begin, begun);
    return begun;
  }

  /** Feeds each index up to `most` events. Returns whether all are up to date. */
  read(most: number): boolean {
    this.#forget();
    const { records } = this.#run;
    const indexes = [...this.#indexes.values()];
    for (const from of new Set(indexes.map(({ eventCount }) => eventCount))) {
      // Indexes at the same position read together. One created later first catches up with the
      // others.
      const together = indexes.filter(({ eventCount }) => eventCount === from);
      for (const record of records.between(from, from + most)) {
        for (const eventIndex of together) eventIndex.take(record);
      }
    }
    return indexes.every(({ eventCount }) => eventCount === records.length);
  }

  /**
   * Feeds up to `most` events to the observer created by `begin`. Returns it once it covers `fromEvent` to
   * the current event, and null until then.
   */
  observe<Kind extends EventObserver>(
    begin: (scenario: Scenario) => Kind,
    fromEvent: number,
    most: number,
  ): Kind | null {
    this.#forget();
    const { records, eventCount, scenario } = this.#run;
    const known = this.#observings.get(begin);
    const isGood = known?.fromEvent === fromEvent && known.told <= eventCount;
    const observing = isGood ? known : { observer: begin(scenario), fromEvent, told: fromEvent };
    this.#observings.set(begin, observing);
    const end = Math.min(eventCount, observing.told + most);
    for (const record of records.between(observing.told, end)) observing.observer.observe(record);
    observing.told = Math.max(observing.told, end);
    return end < eventCount ? null : (observing.observer as Kind); // The observer stored under `begin` was created by it.
  }

  /** Discards data invalidated by a change in the past. */
  #forget(): void {
    const { records } = this.#run;
    const kept = records.keptSince(this.#revision);
    this.#revision = records.revision;
    for (const eventIndex of this.#indexes.values()) {
      if (eventIndex.eventCount > kept) eventIndex.truncate(kept);
    }
    for (const [begin, { told }] of this.#observings) {
      if (told > kept) this.#observings.delete(begin);
    }
  }
}

const readers = new WeakMap<Run, RunEventDispatcher>();

/**
 * The number of events from which a run counts as long. Reading such a run again at each moment that a seek passes
 * would slow the seek down.
 */
const LONG_RUN_EVENTS = 50_000;

/** Returns whether a seek is passing through a long run, so that views should wait for its arrival. */
export const isSeekingFar = (run: Run): boolean =>
  run.eventCount > LONG_RUN_EVENTS && eventDispatcherOf(run).isSuspended;

/** Returns a run's shared reader. */
export const eventDispatcherOf = (run: Run): RunEventDispatcher => {
  const known = readers.get(run);
  if (known !== undefined) return known;
  const made = new RunEventDispatcher(run);
  readers.set(run, made);
  return made;
};
