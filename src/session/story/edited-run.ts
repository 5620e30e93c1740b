import { hasWorkload, loadGuide, type Task } from '../../narration/index.ts';
import {
  findToldSteps,
  isEditedRun,
  isSameRun,
  type Narration,
} from '../../narration/retelling.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { Run } from '../../sim/run/run.ts';
import { findStory } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { runInSlices } from '../moments/slices.ts';
import type { Session } from '../store.ts';
import { findNarration } from './find-narration.ts';
import { isStory, type ShownStop, setStopsIn, stopAt } from './story-state.ts';

type Story = Pick<Run, 'protocol' | 'scenario'>;

/** The library's stories and runs with traffic are left alone. So is a story that awaits an action, which its script lacks. */
export const mayRetell = (story: Story): boolean =>
  isStory(story.scenario) &&
  !hasWorkload(story) &&
  !story.scenario.captions?.some(({ awaits }) => awaits) &&
  findStory(story.protocol.scenarios, story.scenario) === undefined;

/** Kept by script, which rewording a caption or dragging a server does not replace. */
const narrations = new WeakMap<Scenario['script'], Narration>();

const listStops = ({ captions = [] }: Scenario, narration: Narration): readonly ShownStop[] => {
  const told = findToldSteps(narration, captions);
  return stopsOf(captions).map((written) => {
    const { ask, atMicros, points } = written;
    // A question must not show its answer, and a highlight is the author's own choice.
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

/** If a story is an edited run, gives each of its stops the picture that its step has in free play. */
export const borrowSteps = (story: Scenario, narration: Narration): void => {
  narrations.set(story.script, narration);
  if (isEditedRun(narration, story)) setStopsIn(story, listStops(story, narration));
};

/** Lends a story's steps to another version of it, without simulating. Returns false unless both have the same run. */
export const keepSteps = ({ script }: Scenario, edited: Scenario): boolean => {
  const narration = narrations.get(script);
  if (narration === undefined || !isSameRun(narration.scenario, edited)) return false;
  borrowSteps(edited, narration);
  return true;
};

/** Calls `borrowSteps` for a user's story. Finding the steps replays the run in slices, for as long as it `isWanted`. */
export const loadSteps = async (story: Story, isWanted = (): boolean => true): Promise<void> => {
  const { protocol, scenario } = story;
  if (scenario.story !== undefined || !mayRetell(story) || keepSteps(scenario, scenario)) return;
  await loadGuide(protocol);
  function* borrow(onEnd: () => void): Task<void> {
    try {
      const steps = findNarration(protocol, scenario);
      for (let next = steps.next(); isWanted(); next = steps.next()) {
        if (next.done) return borrowSteps(scenario, next.value);
        yield;
      }
    } catch {
      // A story that cannot be replayed keeps its written stops, and the page reports the error where it occurs.
    } finally {
      onEnd();
    }
  }
  await new Promise<void>((resolve) => runInSlices(borrow(resolve)));
};

/** Draws the stop shown with its borrowed step. If the next action shares its instant, goes back to before that action. */
export const showBorrowedStep = ({ playback, store }: Session): void => {
  const run = playback.theRun();
  const { eventCount = run.eventCount } = stopAt(run.scenario, run.nowMicros) ?? {};
  if (store.getState().pendingSeek !== null) return;
  if (eventCount < run.eventCount) run.seekToMoment({ atMicros: run.nowMicros, eventCount });
  playback.publishChange();
};

/** Loads and shows the steps of a session's story. After a correction, the reteller does that with the new captions. */
export const showSteps = async (session: Session, story: Story): Promise<void> => {
  const isWanted = (): boolean => {
    const { ownWords, run } = session.store.getState();
    return run?.scenario === story.scenario && !ownWords?.isOutdated;
  };
  await loadSteps(story, isWanted);
  if (isWanted()) showBorrowedStep(session);
};
