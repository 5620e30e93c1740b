import type { Task } from '../../../narration/index.ts';
import { buildInSteps } from './build.ts';
import type { RunDiagram } from './model.ts';
import type { Moment } from './moment.ts';

/** After this many events without a key event, a cluster counts as idle. */
const IDLE_EVENTS = 1_000;

/** Returns whether a diagram reaches a moment, or lacks only the heartbeats of an idle cluster. */
const reaches = ({ endEvent, isFull }: RunDiagram, moment: Moment): boolean =>
  endEvent >= moment.eventCount || (!isFull && endEvent > moment.lastKeyEvent + IDLE_EVENTS);

/** Builds the diagram of as many of the latest actions as fit, and of at least the last one. */
export function* buildLatestActions(moment: Moment): Task<RunDiagram> {
  const whole = yield* buildInSteps(moment);
  let starts = moment.actionEvents.filter((event) => event > whole.firstEvent);
  if (reaches(whole, moment)) return whole;
  let best = whole;
  while (starts.length > 0) {
    const middle = Math.floor(starts.length / 2);
    const diagram = yield* buildInSteps(moment, starts[middle]);
    const fits = reaches(diagram, moment);
    if (fits || !reaches(best, moment)) best = diagram;
    starts = fits ? starts.slice(0, middle) : starts.slice(middle + 1);
  }
  return best;
}
