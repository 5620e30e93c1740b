import { type ServiceEvent, serviceEventsIn } from '../../check/metrics/service-events.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { DerivedEventIndex } from './run-reader.ts';

/** Indexes the events that affect availability. */
export class AvailabilityEventIndex implements DerivedEventIndex {
  #events: ServiceEvent[] = [];
  #taken = 0;
  readonly overdueMicros: Micros | undefined;
  readonly #applicationErrors: readonly string[];

  constructor(overdueMicros?: Micros, applicationErrors: readonly string[] = []) {
    this.#applicationErrors = applicationErrors;
    this.overdueMicros = overdueMicros;
  }

  get eventCount(): number {
    return this.#taken;
  }

  /** The events so far. The same array grows as events are added, until `truncate` replaces it. */
  get events(): readonly ServiceEvent[] {
    return this.#events;
  }

  take(record: EventRecord): void {
    for (const event of serviceEventsIn([record], this.#applicationErrors))
      this.#events.push(event);
    this.#taken += 1;
  }

  truncate(eventCount: number): void {
    this.#taken = eventCount;
    this.#events = this.#events.filter(({ index }) => index < eventCount);
  }
}
