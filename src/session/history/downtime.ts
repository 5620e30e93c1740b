import { ServiceLog, type Unavailability } from '../../check/metrics/availability.ts';
import type { ServiceEvent } from '../../check/metrics/service-events.ts';
import type { Operation } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { AvailabilityEventIndex } from './service-history.ts';

/** Read and write unavailability up to some time. */
export interface Downtime {
  readonly reads: Unavailability;
  readonly writes: Unavailability;
}

const isRead = ({ kind }: Operation): boolean => kind === 'get';

/** Tracks how reads and writes are served, processing each event once as playback advances. */
class Logs {
  readonly #reads: ServiceLog;
  readonly #writes: ServiceLog;
  told = 0;

  constructor(overdueMicros: Micros | undefined) {
    this.#reads = new ServiceLog(isRead, overdueMicros);
    this.#writes = new ServiceLog((operation) => !isRead(operation), overdueMicros);
  }

  tell(events: readonly ServiceEvent[], eventCount: number): void {
    for (; this.told < events.length; this.told++) {
      const event = events[this.told];
      if (event === undefined || event.index >= eventCount) return;
      this.#reads.observe(event);
      this.#writes.observe(event);
    }
  }

  until(micros: Micros): Downtime {
    return { reads: this.#reads.until(micros), writes: this.#writes.until(micros) };
  }
}

const cache = new WeakMap<readonly ServiceEvent[], { logs: Logs; eventCount: number }>();

/** Returns read and write downtime up to a time, based on the events indexed so far. */
export const downtimeOf = (
  { events, overdueMicros }: AvailabilityEventIndex,
  eventCount: number,
  nowMicros: Micros,
): Downtime => {
  const cached = cache.get(events);
  const logs = cached && cached.eventCount <= eventCount ? cached.logs : new Logs(overdueMicros);
  cache.set(events, { logs, eventCount });
  logs.tell(events, eventCount);
  return logs.until(nowMicros);
};
