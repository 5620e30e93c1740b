import { isSameValue } from '../../sim/data/same-value.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type LectureItemSpan, useCourseContext } from '../course/context.ts';
import type { RunMoment } from '../state.ts';
import { isStory } from '../story/story-state.ts';
import { shownSlide } from './slides.ts';

/** Returns whether one moment precedes another. A moment without an event count follows all events of its instant. */
export const isMomentBefore = (one: RunMoment, other: RunMoment): boolean =>
  one.atMicros === other.atMicros
    ? (one.eventCount ?? Number.POSITIVE_INFINITY) < (other.eventCount ?? Number.POSITIVE_INFINITY)
    : one.atMicros < other.atMicros;

/**
 * Returns a hash of a run's setup and the times of its actions. A story's key is always empty, so that taking the
 * actions that it asks for does not change it.
 */
export const runKeyOf = (scenario: Scenario): string => {
  const { changes = {}, nodes, parameters = {}, rulesOff = [], script, seed } = scenario;
  return isStory(scenario)
    ? ''
    : hashOf([nodes, parameters, rulesOff, changes, seed, script.map(({ atMicros }) => atMicros)]);
};

/**
 * Returns true if a run still has a lecture item's setup, and no further actions except those that the remote control
 * takes.
 */
export const isRunAsSavedInItem = (
  scenario: Scenario,
  { actionCount, runKey, turns }: LectureItemSpan,
): boolean =>
  runKeyOf({ ...scenario, script: scenario.script.slice(0, actionCount) }) === runKey &&
  (isStory(scenario) ||
    scenario.script.slice(actionCount).every((each, index) => isSameValue(each, turns?.[index])));

/** Returns the part of the page's run that the lecture plays, if one is being given. */
export const shownLectureItemSpan = (scenario: Scenario): LectureItemSpan | undefined => {
  const span = shownSlide() && useCourseContext.getState().span;
  return span?.end && span.runKey !== runKeyOf(scenario) ? { ...span, end: undefined } : span;
};

/** Returns true if a lecture item is a still picture, without steps. */
export const isItemWithoutSteps = (span: LectureItemSpan | undefined): boolean =>
  span?.end !== undefined && !isMomentBefore(span.start, span.end);
