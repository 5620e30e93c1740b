import { copiesInFlight } from '../../narration/cluster.ts';
import { episodeComputedSoFar } from '../../narration/index.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { isNotableMessage } from './pace.ts';
import { DEFAULT_SPEED } from './player.ts';

/**
 * The minimum real time that a message with a client's value takes to cross the stage, at the default speed.
 * `CROSSING_MICROS` applies to any other message that matters.
 */
const VALUE_CROSSING_MICROS = 750_000;
const CROSSING_MICROS = 550_000;
/** The shortest flight time for which Play slows down. For a quicker message, the clock would seem to stand still. */
const MIN_FLIGHT_MICROS = 100;
const UNLIMITED = Number.POSITIVE_INFINITY;

/**
 * Returns true if a message belongs to the wait before a client's successful retry: it is sent earlier, and is either a
 * futile attempt at the same request or carries no value.
 */
const isPartOfWait = (run: Run, flight: MessageInFlight, hasValue: boolean): boolean =>
  (episodeComputedSoFar(run)?.stops ?? []).some(
    ({ atMicros, retry }) =>
      retry && atMicros > flight.sentAtMicros && (!hasValue || flight.operation === retry.request),
  );

/**
 * Limits Play's speed so that messages are slow enough to follow and to click, even while Play hurries through waits. A
 * retransmission counts as part of the wait, and sets no limit.
 */
export class MessageSpeedLimiter {
  #inFlight = new Map<MessageId, number>();
  /** The time at which each distinct message content was first sent, which is used to recognise retransmissions. */
  readonly #firstMicros = new Map<string, Micros>();

  #limitOf(run: Run, flight: MessageInFlight): number {
    const { arrivesAtMicros, from, message, operation, sentAtMicros, to } = flight;
    const flightMicros = arrivesAtMicros - sentAtMicros;
    if (from === to || flightMicros < MIN_FLIGHT_MICROS) return UNLIMITED;
    const values = (run.operations.length === 0 ? [] : copiesInFlight(run, flight))
      .filter(({ isVariable }) => !isVariable)
      .map(({ id }) => id);
    // For a message without a value, leave out the receiver, so that only a sender's first round of each type counts as
    // new.
    const content = JSON.stringify([
      from,
      values.length > 0 && to,
      message.type,
      operation,
      values,
    ]);
    if (!this.#firstMicros.has(content)) this.#firstMicros.set(content, sentAtMicros);
    const isFirst = this.#firstMicros.get(content) === sentAtMicros;
    const id = messageIdOf(flight);
    const isStep = episodeComputedSoFar(run)?.stops.some(({ subject }) =>
      subject.messages.some((each) => messageIdOf(each) === id),
    );
    if (!isStep && (!isFirst || isPartOfWait(run, flight, values.length > 0))) return UNLIMITED;
    const pace = flightMicros / DEFAULT_SPEED;
    if (values.length > 0) return pace / VALUE_CROSSING_MICROS;
    return isStep || operation !== null || isNotableMessage(run.protocol, message)
      ? Math.max(1, pace / CROSSING_MICROS)
      : UNLIMITED;
  }

  /** Returns the highest multiple of the chosen speed that the messages in flight allow. */
  factorOf(run: Run): number {
    this.#inFlight = new Map(
      run.world.messages().map((flight) => {
        const id = messageIdOf(flight);
        return [id, this.#inFlight.get(id) ?? this.#limitOf(run, flight)];
      }),
    );
    return Math.min(...this.#inFlight.values());
  }
}
