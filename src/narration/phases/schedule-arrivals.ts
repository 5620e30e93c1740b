import { type Micros, seconds } from '../../sim/data/time.ts';
import type { InterventionRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { causalChainOf } from '../lookahead/causes.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { messagesAffectedByAction } from '../messages/arrivals.ts';
import type { NarrationStop } from '../model/stop.ts';
import type { PhaseOccurrence } from './occurrences.ts';

/**
 * The longest wait for a delayed message. A delay that is longer than the page offers is taken as a way of withholding
 * the message.
 */
const MAX_WAIT_MICROS = seconds(61);

/**
 * Returns how far a lookahead must extend beyond its usual horizon, to see the effects of the messages that these
 * actions delayed.
 */
export const extraLookaheadMicros = (
  run: Run,
  fromEvent: number,
  actions: readonly InterventionRecord[],
  horizonMicros: Micros,
): Micros => {
  const ids = actions.flatMap(messagesAffectedByAction);
  if (ids.length === 0) return 0;
  const world = run.fork(fromEvent);
  const waits = ids.map((id) => (world.message(id)?.arrivesAtMicros ?? 0) - world.nowMicros);
  return Math.max(
    0,
    ...waits.filter((wait) => 2 * wait > horizonMicros && wait <= MAX_WAIT_MICROS),
  );
};

/**
 * Returns the stops for the arrivals of the messages that these actions targeted. Each is timed after the stops of the
 * phases that precede it.
 */
export const scheduleArrivalStops = (
  lookahead: Lookahead,
  actions: readonly InterventionRecord[],
  phases: readonly { readonly one: PhaseOccurrence; readonly atMicros: Micros }[],
): readonly NarrationStop[] =>
  lookahead.log.outcomes
    .filter(
      ({ arrival, event }) =>
        arrival &&
        event >= lookahead.fromEvent &&
        actions.some(({ index }) => index === arrival.actionEvent),
    )
    .map((stop) => {
      const causes = causalChainOf(stop.event, lookahead).slice(1);
      const before = phases.filter(
        ({ one }) =>
          one.last.record.index < stop.event ||
          one.notes.some(({ record }) => causes.includes(record)),
      );
      return {
        ...stop,
        atMicros: Math.max(stop.atMicros, ...before.map(({ atMicros }) => atMicros + 1)),
      };
    });
