import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { delayOf } from '../cluster/delay.ts';
import { MIN_GAP_MICROS, type Stop } from '../model/stop.ts';
import { captionOf, isWithdrawn } from '../stops/current-stop.ts';
import { awaitsResults, followsPhases, hasAccount, shownEpisode } from '../stops/guide.ts';
import { nextStopMicros } from '../stops/stops.ts';
import { bulletinsSince, isCurrent } from './bulletins.ts';

/** After an action, its messages move this share of a message delay, so that the user sees it start. */
const START_SHARE = 0.3;

/** Returns the time at which a paused run rests after an action, which is before the next stop. */
export const restMicrosAfter = (actionMicros: Micros, run: Run): Micros =>
  Math.min(
    actionMicros + Math.round(START_SHARE * delayOf(run.scenario)),
    (nextStopMicros(run) ?? actionMicros) - MIN_GAP_MICROS,
  );

/** Whether a run rests where Next or an action has left it, or on an ending that is still true. */
const restsAt = (stop: Stop, run: Run): boolean =>
  run.nowMicros === stop.atMicros ||
  (stop.ending !== undefined && !isWithdrawn(stop, run)) ||
  (stop.action !== undefined && run.nowMicros === restMicrosAfter(stop.atMicros, run));

/**
 * Returns the caption of a paused run, given the last stop that it has passed. Play tells a step before the stop at
 * which its messages have left, and also results that have no stop. Between two stops, the latest of those is the caption.
 */
export const pausedCaptionOf = (stop: Stop, run: Run): string => {
  if (!followsPhases(run) || hasAccount(run) || awaitsResults(run) || restsAt(stop, run))
    return captionOf(stop, run);
  const { atMicros, event } =
    shownEpisode(run)?.play?.steps.find((each) => stop.phase && each.stop.phase === stop.phase)
      ?.stop ?? stop;
  const latest = bulletinsSince(run, { eventCount: event + 1, nowMicros: atMicros }).findLast(
    (each) => each.stop.event >= event && isCurrent(each, run),
  );
  return latest?.text ?? captionOf(stop, run);
};
