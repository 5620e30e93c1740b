import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Records } from '../../sim/run/records.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { DurabilityWatch } from './durability-watch.ts';

const CHECKPOINT_INTERVAL_EVENTS = 2_000;
/** A large watch is cloned less often, which keeps the memory linear in the run's length. */
const MIN_EVENTS_PER_ITEM = 64;
/** Bounds the share of the run that a step back reads again. */
const MAX_SHARE_REREAD = 1 / 4;

/** A watch and the number of events that it has observed. */
interface Position {
  readonly watch: DurabilityWatch;
  eventCount: number;
}

const clonePosition = ({ watch, eventCount }: Position): Position => ({
  watch: watch.clone(),
  eventCount,
});

/** Keeps checkpoints of a durability watch, so that a seek does not make it start again from the first event. */
export class DurabilityIndex {
  readonly #start: Position;
  readonly #checkpoints: Position[] = [];
  #head: Position;
  /** Follows the moment shown while that is before the last event indexed. */
  #cursor: Position | null = null;

  constructor(protocol: Protocol, scenario: Scenario) {
    this.#start = { watch: new DurabilityWatch(protocol, scenario), eventCount: 0 };
    this.#head = clonePosition(this.#start);
  }

  get eventCount(): number {
    return this.#head.eventCount;
  }

  take(record: EventRecord): void {
    const head = this.#head;
    head.watch.observe(record);
    head.eventCount += 1;
    if (head.eventCount % CHECKPOINT_INTERVAL_EVENTS !== 0) return;
    const events = head.eventCount - this.#checkpointBefore(head.eventCount).eventCount;
    if (
      events >= Math.min(MIN_EVENTS_PER_ITEM * head.watch.size, MAX_SHARE_REREAD * head.eventCount)
    )
      this.#checkpoints.push(clonePosition(head));
  }

  truncate(eventCount: number): void {
    const last = this.#checkpointBefore(eventCount);
    this.#checkpoints.length = this.#checkpoints.indexOf(last) + 1;
    this.#head = clonePosition(last);
    this.#cursor = null;
  }

  /**
   * Returns a watch that has observed exactly `eventCount` events. Returns null if they are not all
   * indexed, or if reading `maxEvents` more did not reach them; the next call then reads on.
   */
  watchAt(
    eventCount: number,
    records: Pick<Records, 'between'>,
    maxEvents: number,
  ): DurabilityWatch | null {
    if (eventCount >= this.eventCount)
      return eventCount === this.eventCount ? this.#head.watch : null;
    const checkpoint = this.#checkpointBefore(eventCount);
    const known = this.#cursor;
    const isNearer =
      known !== null && known.eventCount >= checkpoint.eventCount && known.eventCount <= eventCount;
    const cursor = isNearer ? known : clonePosition(checkpoint);
    this.#cursor = cursor;
    const end = Math.min(eventCount, cursor.eventCount + maxEvents);
    for (const record of records.between(cursor.eventCount, end)) cursor.watch.observe(record);
    cursor.eventCount = end;
    return end === eventCount ? cursor.watch : null;
  }

  #checkpointBefore(eventCount: number): Position {
    return this.#checkpoints.findLast((each) => each.eventCount <= eventCount) ?? this.#start;
  }
}
