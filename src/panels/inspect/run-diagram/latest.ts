import type { InterruptibleTask } from '../../../narration/index.ts';
import { buildInSteps, extendInSteps } from './build.ts';
import { type DiagramSizeLimits, USUAL_LIMITS } from './extent.ts';
import type { RunDiagram } from './model.ts';
import type { RunPositionFacts } from './moment.ts';
import { Tracer } from './tracer.ts';

/** After this many events without a key event, a cluster counts as idle. */
const IDLE_EVENTS = 1_000;

/** Returns whether a diagram reaches a moment, or lacks only the heartbeats of an idle cluster. */
const reaches = ({ endEvent, isFull }: RunDiagram, moment: RunPositionFacts): boolean =>
  endEvent >= moment.eventCount || (!isFull && endEvent > moment.lastKeyEvent + IDLE_EVENTS);

/** Builds the diagram of as many of the latest actions as fit, and of at least the last one. */
export function* buildLatestActions(moment: RunPositionFacts): InterruptibleTask<RunDiagram> {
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
const TRIAL_LIMITS: DiagramSizeLimits = { ...USUAL_LIMITS, events: 1_200 };

/** Returns a later start, from which the latest events should fill half a diagram. It prefers an action. */
const findLaterStart = (
  { endEvent, firstEvent, isFull }: RunDiagram,
  moment: RunPositionFacts,
): number => {
  const { actionEvents, eventCount, lastKeyEvent } = moment;
  const half = Math.max(1, Math.ceil((endEvent - firstEvent) / 2));
  const goal = isFull && lastKeyEvent < endEvent ? eventCount : lastKeyEvent;
  const start = Math.max(firstEvent + half, goal - half);
  return actionEvents.find((event) => event >= start) ?? start;
};

/** Extends a diagram to a moment. A busy cluster fills it early, so a tracer that has read little gets a trial first. */
function* extendWithTrial(moment: RunPositionFacts, tracer: Tracer): InterruptibleTask<RunDiagram> {
  if (tracer.endEvent <= tracer.firstEvent + TRIAL_LIMITS.events) {
    const trial = yield* extendInSteps(moment, tracer, TRIAL_LIMITS);
    if (trial.isFull || trial.endEvent >= moment.eventCount) return trial;
  }
  return yield* extendInSteps(moment, tracer);
}

/** A diagram, and the tracer with which it can be extended. */
export interface GrowingDiagram {
  readonly diagram: RunDiagram;
  readonly tracer: Tracer;
}

/** Returns the last tracer if the run has only grown since. Otherwise a new one begins at the same event, if that is still in the past. */
const chooseTracer = (moment: RunPositionFacts, last: Tracer | undefined): Tracer => {
  const { eventCount, run, startEvent } = moment;
  const isKept = last && last.firstEvent >= startEvent && last.firstEvent < eventCount;
  if (!isKept) return new Tracer(run, startEvent);
  return last.canExtendTo(moment) ? last : new Tracer(run, last.firstEvent);
};

/** Returns a diagram that reaches a moment. It extends the last one, until that is full and drops its first half. */
export function* buildUpTo(
  moment: RunPositionFacts,
  last?: Tracer,
): InterruptibleTask<GrowingDiagram> {
  let tracer = chooseTracer(moment, last);
  for (;;) {
    const diagram = yield* extendWithTrial(moment, tracer);
    const start = findLaterStart(diagram, moment);
    // In a very large cluster, the messages that are already in flight fill the diagram.
    const isStuck = diagram.endEvent <= diagram.firstEvent || start >= moment.eventCount;
    if (reaches(diagram, moment) || isStuck) return { diagram, tracer };
    tracer = new Tracer(moment.run, start);
  }
}
