import type { Stop } from '../../narration/index.ts';
import { listedStories } from '../../protocols/superseded-stories.ts';
import { isAwaitedDone } from '../../scenario/stories/awaited-action.ts';
import { isInScript } from '../../scenario/stories/pending-stops.ts';
import { type StoryStop, stopIndexAt, stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { LibraryScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Run } from '../../sim/run/run.ts';
import { findStory } from '../../sim/scenario/origin.ts';
import type { AwaitedAction, Scenario } from '../../sim/scenario/scenario.ts';
import { type Branch, type BranchTree, currentBranch } from '../branches/branches.ts';
import { storyEndOf, withAddedStops } from './added-stops.ts';
import type { Answers } from './answers.ts';

/** Whether a scenario is a story. */
export const isStory = ({ captions }: Scenario): boolean => (captions ?? []).length > 0;

/** Returns the time of the first stop, or null if the scenario is not a story. */
export const firstStopMicros = ({ captions }: Scenario): Micros | null =>
  stopsOf(captions)[0]?.atMicros ?? null;

/** A story's stop. In an edited run, it borrows the picture of the `step` of free play that it tells. */
export interface ShownStop extends StoryStop {
  readonly step?: Stop;
}

const stopsByScenario = new WeakMap<Scenario, readonly ShownStop[]>();

/** Returns a scenario's stops. They are cached, because every node asks for the current one after each event. */
export const stopsIn = (scenario: Scenario): readonly ShownStop[] => {
  const stops = stopsByScenario.get(scenario) ?? stopsOf(scenario.captions);
  stopsByScenario.set(scenario, stops);
  return stops;
};

/** Replaces a story's stops with the same ones that have borrowed their steps. */
export const setStopsIn = (scenario: Scenario, stops: readonly ShownStop[]): void =>
  void stopsByScenario.set(scenario, stops);

/** Returns a story's stop at exactly a time. */
export const stopAt = (scenario: Scenario, micros: Micros): ShownStop | undefined =>
  stopsIn(scenario).find(({ atMicros }) => atMicros === micros);

/** Returns the step that the current caption of an edited run tells. */
export const borrowedStepOf = ({ nowMicros, scenario }: Run): Stop | undefined => {
  const { step } = stopsIn(scenario).findLast(({ atMicros }) => atMicros <= nowMicros) ?? {};
  // The story ends a microsecond after its last stop, and keeps that picture.
  const isEnd = nowMicros === scenario.untilMicros && step?.atMicros === nowMicros - 1;
  return isEnd ? { ...step, atMicros: nowMicros } : step;
};

/** The stop whose awaited action is overdue, or null. */
const undone = (run: Run, stops: readonly StoryStop[]): StoryStop | null => {
  for (const stop of stops) {
    if (stop.awaits === null || stop.atMicros > run.nowMicros) continue;
    const isNow = stop.atMicros === run.nowMicros;
    const isDone = isNow
      ? isAwaitedDone(run, stop.awaits, stop.atMicros)
      : isInScript(run.scenario, stop);
    if (!isDone) return stop;
  }
  return null;
};

/** The current position in a story. */
export interface StoryPosition {
  readonly stops: readonly StoryStop[];
  /** The index of the stop whose caption is current; -1 before the first. */
  readonly index: number;
  /** Returns the stop whose awaited action blocks the story, or null. */
  readonly awaiting: StoryStop | null;
  /** Whether playback is exactly at the stop rather than between stops. */
  readonly isAtStop: boolean;
  /** Whether the story has ended. */
  readonly isOver: boolean;
}

/** Returns the current story position, or null if the run is not a story. */
export const storyPositionOf = (run: Run): StoryPosition | null => {
  const stops = stopsIn(run.scenario);
  if (stops.length === 0) return null;
  const awaiting = undone(run, stops);
  const index = awaiting === null ? stopIndexAt(stops, run.nowMicros) : stops.indexOf(awaiting);
  return {
    stops,
    index,
    awaiting,
    isAtStop: stops[index]?.atMicros === run.nowMicros,
    isOver: awaiting === null && run.nowMicros >= storyEndOf(run),
  };
};

/** Returns the next stop after a time, or null. */
export const stopAfter = (run: Run, positionMicros: number): StoryStop | null => {
  if (run.scenario.captions === undefined) return null;
  const stops = stopsIn(run.scenario);
  // Captions after a skipped action would be false.
  const awaiting = undone(run, stops);
  if (awaiting !== null && awaiting.atMicros < positionMicros) return null;
  const stop = withAddedStops(run, stops).find(({ atMicros }) => atMicros > positionMicros) ?? null;
  const isLast = stop?.atMicros === storyEndOf(run) && stop.atMicros < run.scenario.untilMicros;
  return isLast ? { ...stop, pausesPlay: true } : stop;
};

/** Returns the last stop, written or added, up to a time, but none after a skipped action. */
export const lastStopUpTo = (run: Run, micros: Micros): StoryStop | null => {
  const stops = stopsIn(run.scenario);
  const limitMicros = Math.min(micros, undone(run, stops)?.atMicros ?? micros);
  return withAddedStops(run, stops).findLast(({ atMicros }) => atMicros <= limitMicros) ?? null;
};

/** Returns the stop to which Back leads, or null. */
export const stopBefore = (run: Run): StoryStop | null => lastStopUpTo(run, run.nowMicros - 1);

/** Returns the action that the story is waiting for at the current time, or null. */
export const awaitedAt = (
  run: Run,
): { readonly action: AwaitedAction; readonly atMicros: Micros } | null => {
  const stop = storyPositionOf(run)?.awaiting ?? null;
  return stop?.awaits != null && stop.atMicros === run.nowMicros
    ? { action: stop.awaits, atMicros: stop.atMicros }
    : null;
};

/** Whether the current stop is waiting for an answer or an action. */
export const awaitsUser = (run: Run, answers: Answers): boolean => {
  const place = storyPositionOf(run);
  if (place === null || !place.isAtStop) return false;
  if (place.awaiting !== null) return true;
  const ask = place.stops[place.index]?.ask ?? null;
  return ask !== null && answers[ask.question] === undefined;
};

/** Returns the story's branch if the user has forked away from it, otherwise null. */
export const originalStoryBranch = (tree: BranchTree): Branch | null =>
  isStory(currentBranch(tree).scenario)
    ? null
    : (tree.branches.find(({ scenario }) => isStory(scenario)) ?? null);

/** Returns the story whose title the closing caption quotes, or else the next one in the library. */
export const storyAfter = (
  library: readonly LibraryScenario[],
  current: Scenario,
): LibraryScenario | null => {
  const own = findStory(library, current);
  const others = library.filter((entry) => entry !== own);
  for (const [, quoted] of (current.afterwards ?? '').matchAll(/[“"]([^“”"]+)[”"]/g)) {
    const recommended = others.find(({ scenario }) => scenario.title === quoted);
    if (recommended !== undefined) return recommended;
  }
  // A rule's counterexample is no part of the library's sequence.
  if (current.rulesOff?.length && !own?.scenario.rulesOff?.length) return null;
  const index = own === undefined ? -1 : library.indexOf(own);
  return (
    listedStories(current.protocol, library.slice(index + 1)).find(({ scenario }) =>
      isStory(scenario),
    ) ?? null
  );
};
