import type { Task } from '../../../narration/index.ts';
import { buildInSteps } from './build.ts';
import { type Limits, USUAL_LIMITS } from './extent.ts';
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

/** A busy cluster fills a diagram within this many events, so a first attempt reads no more. */
const TRIAL_LIMITS: Limits = { ...USUAL_LIMITS, events: 1_200 };

/** Returns a later start, from which the latest events should fill half a diagram. It prefers an action. */
const findLaterStart = ({ endEvent, firstEvent, isFull }: RunDiagram, moment: Moment): number => {
  const { actionEvents, eventCount, lastKeyEvent } = moment;
  const half = Math.max(1, Math.ceil((endEvent - firstEvent) / 2));
  const goal = isFull && lastKeyEvent < endEvent ? eventCount : lastKeyEvent;
  const start = Math.max(firstEvent + half, goal - half);
  return actionEvents.find((event) => event >= start) ?? start;
};

/** Builds a diagram that reaches a moment. It begins where the last one did, until that is full and drops its first half. */
export function* buildUpTo(moment: Moment, last?: RunDiagram): Task<RunDiagram> {
  const { eventCount, startEvent } = moment;
  const isKept = last && last.firstEvent >= startEvent && last.firstEvent < eventCount;
  let start = isKept ? last.firstEvent : startEvent;
  for (;;) {
    let diagram = yield* buildInSteps(moment, start, TRIAL_LIMITS);
    if (!diagram.isFull && diagram.endEvent < eventCount)
      diagram = yield* buildInSteps(moment, start);
    start = findLaterStart(diagram, moment);
    // In a very large cluster, the messages that are already in flight fill the diagram.
    const isStuck = diagram.endEvent <= diagram.firstEvent || start >= eventCount;
    if (reaches(diagram, moment) || isStuck) return diagram;
  }
}
