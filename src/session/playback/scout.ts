import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { World } from '../../sim/world/world.ts';

/** With this many events ahead, something is always moving. */
const MAX_EVENTS_AHEAD = 12;

export const NO_MESSAGES: readonly MessageInFlight[] = [];

/** Plays a copy of a run a little ahead of it, to learn which messages it is about to send. It serves until anything but Play changes the run. */
export class Scout {
  /** The same array for as long as it has the same messages, in the order in which they will be sent. */
  messages: readonly MessageInFlight[] = NO_MESSAGES;
  #world: World | null = null;
  #records: EventRecord[] = [];
  #hasFailed = false;

  /** Drops what the run has sent, and adds what it will send up to a time, if one is given. */
  look(run: Run, untilMicros: number | null): void {
    this.#records = this.#records.filter(({ index }) => index >= run.eventCount);
    const nextMicros = run.world.nextEventMicros() ?? Number.POSITIVE_INFINITY;
    if (!this.#hasFailed && untilMicros !== null && untilMicros >= nextMicros) {
      if (this.#world === null || this.#world.eventCount < run.eventCount) {
        this.#world = run.forkNow();
        this.#world.recordTo((record) => this.#records.push(record));
      }
      try {
        while (this.#records.length < MAX_EVENTS_AHEAD && this.#world.step(untilMicros));
      } catch (error) {
        // The run itself reports the error when it gets there.
        if (!(error instanceof ScenarioError)) throw error;
        this.#hasFailed = true;
      }
    }
    const sent = this.#records.flatMap((record) => record.sent);
    if (sent[0] !== this.messages[0] || sent.length !== this.messages.length) this.messages = sent;
  }
}
