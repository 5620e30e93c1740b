import type { InterruptibleTask } from '../../../narration/index.ts';
import { buildDiagramIncrementally, extendDiagramIncrementally } from './build.ts';
import { DEFAULT_DIAGRAM_SIZE_LIMITS, type DiagramSizeLimits } from './extent.ts';
import type { RunDiagram } from './model.ts';
import type { RunPositionFacts } from './moment.ts';
import { MessageTracer } from './tracer.ts';

/** After this many events without a key event, a cluster counts as idle. */
const IDLE_EVENTS = 1_000;

/** Returns whether a diagram reaches a moment, or lacks only the heartbeats of an idle cluster. */
const reaches = ({ endEvent, isFull }: RunDiagram, moment: RunPositionFacts): boolean =>
  endEvent >= moment.eventCount || (!isFull && endEvent > moment.lastKeyEvent + IDLE_EVENTS);

/** Builds the diagram of as many of the latest actions as fit, and of at least the last one. */
export function* buildDiagramOfLatestActions(
  moment: RunPositionFacts,
): InterruptibleTask<RunDiagram> {
  const whole = yield* buildDiagramIncrementally(moment);
  let starts = moment.actionEvents.filter((event) => event > whole.firstEvent);
  if (reaches(whole, moment)) return whole;
  let best = whole;
  while (starts.length > 0) {
    const middle = Math.floor(starts.length / 2);
    const diagram = yield* buildDiagramIncrementally(moment, starts[middle]);
    const fits = reaches(diagram, moment);
    if (fits || !reaches(best, moment)) best = diagram;
    starts = fits ? starts.slice(0, middle) : starts.slice(middle + 1);
  }
  return best;
}

/**
 * The limits for a cheap first attempt. A busy cluster fills a diagram within 1,200 events, so reading more would be
 * wasted.
 */
const TRIAL_LIMITS: DiagramSizeLimits = { ...DEFAULT_DIAGRAM_SIZE_LIMITS, events: 1_200 };

/**
 * Returns a later start event for a diagram that does not reach the moment, chosen so that the remaining events should
 * fill about half a diagram. It prefers to start at an action.
 */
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

/**
 * Extends a diagram to a moment. If the tracer has read few events so far, first tries `TRIAL_LIMITS`, because a busy
 * cluster fills the diagram early.
 */
function* extendWithTrial(
  moment: RunPositionFacts,
  tracer: MessageTracer,
): InterruptibleTask<RunDiagram> {
  if (tracer.endEvent <= tracer.firstEvent + TRIAL_LIMITS.events) {
    const trial = yield* extendDiagramIncrementally(moment, tracer, TRIAL_LIMITS);
    if (trial.isFull || trial.endEvent >= moment.eventCount) return trial;
  }
  return yield* extendDiagramIncrementally(moment, tracer);
}

/** A diagram, and the tracer with which it can be extended. */
export interface ExtendableDiagram {
  readonly diagram: RunDiagram;
  readonly tracer: MessageTracer;
}

/**
 * Returns the tracer to use for a moment. The `last` tracer is reused if the run has only grown since. Otherwise a new
 * tracer starts at the same event as `last`, or at the run's start if that event is no longer in the past.
 */
const chooseTracer = (moment: RunPositionFacts, last: MessageTracer | undefined): MessageTracer => {
  const { eventCount, run, startEvent } = moment;
  const isKept = last && last.firstEvent >= startEvent && last.firstEvent < eventCount;
  if (!isKept) return new MessageTracer(run, startEvent);
  return last.canExtendTo(moment) ? last : new MessageTracer(run, last.firstEvent);
};

/**
 * Returns a diagram that reaches a moment, by extending the `last` tracer's. When the diagram is full, it is rebuilt
 * without its first half.
 */
export function* buildDiagramUpTo(
  moment: RunPositionFacts,
  last?: MessageTracer,
): InterruptibleTask<ExtendableDiagram> {
  let tracer = chooseTracer(moment, last);
  for (;;) {
    const diagram = yield* extendWithTrial(moment, tracer);
    const start = findLaterStart(diagram, moment);
    // Give up if moving the start cannot help. In a very large cluster, the messages already in flight fill the diagram
    // by themselves.
    const isStuck = diagram.endEvent <= diagram.firstEvent || start >= moment.eventCount;
    if (reaches(diagram, moment) || isStuck) return { diagram, tracer };
    tracer = new MessageTracer(moment.run, start);
  }
}
