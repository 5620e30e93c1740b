import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { World } from '../../sim/world/world.ts';

/** The maximum number of events to simulate ahead. With this many, something is always moving on the stage. */
const MAX_EVENTS_AHEAD = 12;

/** An empty list of messages, shared so that it compares equal by identity. */
export const NO_MESSAGES: readonly MessageInFlight[] = [];

/**
 * Simulates a copy of a run a little ahead of it, to learn which messages it is about to send. It is valid until
 * anything other than Play changes the run.
 */
export class UpcomingMessagePredictor {
  /** The messages about to be sent, in the order of sending. The array is replaced only when its contents change. */
  messages: readonly MessageInFlight[] = NO_MESSAGES;
  #world: World | null = null;
  #records: EventRecord[] = [];
  #hasFailed = false;

  /**
   * Removes the messages that the run has now sent, and adds those that it will send up to `untilMicros`, if that is
   * not null.
   */
  predictUntil(run: Run, untilMicros: number | null): void {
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
