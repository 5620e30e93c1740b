import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { delayOf } from '../cluster/delay.ts';
import { MIN_GAP_MICROS, type NarrationStop } from '../model/stop.ts';
import { captionOf, isWithdrawn } from '../stops/current-stop.ts';
import { awaitsResults, followsPhases, hasAccount, shownEpisode } from '../stops/narrator.ts';
import { nextStopMicros } from '../stops/stops.ts';
import { isCurrent, playCaptionsSince } from './play-captions.ts';

/**
 * After an action, a paused run advances by this fraction of a message delay, so that the user sees the action's
 * messages start to move.
 */
const START_SHARE = 0.3;

/**
 * Returns the time to which a paused run advances after an action. It is always before the next stop, where Next would
 * pause.
 */
export const restMicrosAfter = (actionMicros: Micros, run: Run): Micros =>
  Math.min(
    actionMicros + Math.round(START_SHARE * delayOf(run.scenario)),
    (nextStopMicros(run) ?? actionMicros) - MIN_GAP_MICROS,
  );

/**
 * Whether a run is still where the Next button or an action left it at this stop, or the stop is an ending (the last
 * after an action) whose caption is still true.
 */
const restsAt = (stop: NarrationStop, run: Run): boolean =>
  run.nowMicros === stop.atMicros ||
  (stop.ending !== undefined && !isWithdrawn(stop, run)) ||
  (stop.action !== undefined && run.nowMicros === restMicrosAfter(stop.atMicros, run));

/**
 * Returns the caption of a paused run, given the last stop that it has passed. Between two stops it uses Play's latest
 * caption instead, if there is one. Play describes a step earlier than its stop, which waits for the step's messages to
 * leave, and also reports results that have no stop.
 */
export const pausedCaptionOf = (stop: NarrationStop, run: Run): string => {
  if (!followsPhases(run) || hasAccount(run) || awaitsResults(run) || restsAt(stop, run))
    return captionOf(stop, run);
  const { atMicros, event } =
    shownEpisode(run)?.play?.steps.find((each) => stop.phase && each.stop.phase === stop.phase)
      ?.stop ?? stop;
  const latest = playCaptionsSince(run, { eventCount: event + 1, nowMicros: atMicros }).findLast(
    (each) => each.stop.event >= event && isCurrent(each, run),
  );
  return latest?.text ?? captionOf(stop, run);
};
