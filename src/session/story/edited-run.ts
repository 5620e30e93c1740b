import { hasWorkload, type InterruptibleTask, loadNarrator } from '../../narration/index.ts';
import {
  type ComputedNarration,
  findStepOfEachCaption,
  isSameRun,
  isStoryMadeFromFreePlay,
} from '../../narration/retelling.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Run } from '../../sim/run/run.ts';
import { findStory } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { runInTimeSlices } from '../moments/slices.ts';
import type { Session } from '../store.ts';
import { findSourceNarration } from './find-narration.ts';
import { type DisplayedStoryStop, isStory, setStoryStops, stopAt } from './story-state.ts';

type Story = Pick<Run, 'protocol' | 'scenario'>;

/**
 * Returns true if a story's captions may be recomputed after an edit. That excludes the library's stories, runs with
 * background traffic, and a story that asks the user for an action, which its script lacks.
 */
export const mayRecomputeCaptions = (story: Story): boolean =>
  isStory(story.scenario) &&
  !hasWorkload(story) &&
  !story.scenario.captions?.some(({ awaits }) => awaits) &&
  findStory(story.protocol.scenarios, story.scenario) === undefined;

/**
 * The computed narration of each story. The key is the script, which stays the same object when a caption is reworded
 * or a server is dragged.
 */
const narrations = new WeakMap<Scenario['script'], ComputedNarration>();

const listStops = (
  { captions = [] }: Scenario,
  narration: ComputedNarration,
): readonly DisplayedStoryStop[] => {
  const told = findStepOfEachCaption(narration, captions);
  return stopsOf(captions).map((written) => {
    const { ask, atMicros, points } = written;
    // A stop with a question or a highlight borrows no step. The step would show the question's answer, or override the
    // author's highlight.
    const found = ask || points.length > 0 ? undefined : told.get(atMicros);
    if (found === undefined) return written;
    const { nextAction, stop } = found;
    return {
      ...written,
      subject: stop.subject,
      step: { ...stop, atMicros },
      ...(nextAction?.atMicros === atMicros && { eventCount: nextAction.index }),
    };
  });
};

/**
 * If a story is an edited run (free play turned into a story), attaches to each of its stops the matching step of free
 * play, so that the stage is drawn the same way.
 */
export const attachFreePlayStepsToStops = (story: Scenario, narration: ComputedNarration): void => {
  narrations.set(story.script, narration);
  if (isStoryMadeFromFreePlay(narration, story)) setStoryStops(story, listStops(story, narration));
};

/**
 * Reuses a story's computed steps for another version of it, without simulating. Returns false unless both versions
 * have the same run.
 */
export const copyStepsToStoryVersion = ({ script }: Scenario, edited: Scenario): boolean => {
  const narration = narrations.get(script);
  if (narration === undefined || !isSameRun(narration.scenario, edited)) return false;
  attachFreePlayStepsToStops(edited, narration);
  return true;
};

/**
 * Calls `attachFreePlayStepsToStops` for a user's story. Finding the steps replays the run in time slices, and stops once `isWanted`
 * returns false.
 */
export const loadStepsForUserStory = async (
  story: Story,
  isWanted = (): boolean => true,
): Promise<void> => {
  const { protocol, scenario } = story;
  if (
    scenario.story !== undefined ||
    !mayRecomputeCaptions(story) ||
    copyStepsToStoryVersion(scenario, scenario)
  )
    return;
  await loadNarrator(protocol);
  function* borrow(onEnd: () => void): InterruptibleTask<void> {
    try {
      const steps = findSourceNarration(protocol, scenario);
      for (let next = steps.next(); isWanted(); next = steps.next()) {
        if (next.done) return attachFreePlayStepsToStops(scenario, next.value);
        yield;
      }
    } catch {
      // A story that cannot be replayed keeps its written stops, and the page reports the error where it occurs.
    } finally {
      onEnd();
    }
  }
  await new Promise<void>((resolve) => runInTimeSlices(borrow(resolve)));
};

/**
 * Redraws the current stop with its step from free play. If the next action has the same time, first goes back to just
 * before that action.
 */
export const showFreePlayStepOfStop = ({ playback, store }: Session): void => {
  const run = playback.theRun();
  const { eventCount = run.eventCount } = stopAt(run.scenario, run.nowMicros) ?? {};
  if (store.getState().pendingSeek !== null) return;
  if (eventCount < run.eventCount) run.seekToMoment({ atMicros: run.nowMicros, eventCount });
  playback.publishChange();
};

/**
 * Loads and shows the steps of a session's story. It does nothing while the captions are outdated, because updating
 * them also loads the steps.
 */
export const loadAndShowStorySteps = async (session: Session, story: Story): Promise<void> => {
  const isWanted = (): boolean => {
    const { ownWords, run } = session.store.getState();
    return run?.scenario === story.scenario && !ownWords?.isOutdated;
  };
  await loadStepsForUserStory(story, isWanted);
  if (isWanted()) showFreePlayStepOfStop(session);
};
