import type { InterruptibleTask } from '../../narration/index.ts';
import {
  type ComputedNarration,
  computeNarration,
  isSameRun,
  isStoryMadeFromFreePlay,
  mergeCaptions,
} from '../../narration/retelling.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { attachFreePlayStepsToStops } from '../story/edited-run.ts';
import { type CorrectedScript, keepActionTimes, repeatActionsByPhase } from './correct-script.ts';

/**
 * The number of narrated runs that are cached. An edit needs the runs before and after it, and dragging an action uses
 * the run before the edit repeatedly.
 */
const CACHED_NARRATIONS = 3;

const lastStepMicrosOf = ({ captions = [], script }: Scenario): Micros =>
  Math.max(0, ...[...captions, ...script].map(({ atMicros }) => atMicros));

/**
 * Creates the record of which stories have outdated captions, and which captions their author should check. It is kept
 * for each version of a story, so that it is still correct after Undo, Redo or a change of branch.
 */
export const createCaptionUpdater = () => {
  /** For each story with outdated captions, the earlier scenario that those captions describe. */
  const described = new WeakMap<Scenario, Scenario>();
  const current = new WeakSet<Scenario>();
  /** The outdated stories whose later actions are to be repeated by phase. */
  const corrected = new WeakSet<Scenario>();
  const doubts = new WeakMap<object, readonly string[]>();
  let narrations: readonly ComputedNarration[] = [];

  const toCheckIn = ({ captions = [] }: Scenario): readonly string[] => doubts.get(captions) ?? [];

  function* narrationOf(
    protocol: Protocol,
    scenario: Scenario,
  ): InterruptibleTask<ComputedNarration> {
    const found =
      narrations.find((each) => isSameRun(each.scenario, scenario)) ??
      (yield* computeNarration(protocol, scenario));
    narrations = [...new Set([found, ...narrations])].slice(0, CACHED_NARRATIONS);
    return found;
  }

  const markCurrent = (story: Scenario, toCheck: readonly string[] = []): void => {
    described.delete(story);
    current.add(story);
    doubts.set(story.captions ?? [], toCheck);
  };

  return {
    toCheckIn,
    /** Records that a story's captions describe its own run. */
    markCurrent,
    isOutdated: (story: Scenario): boolean => described.has(story),

    /**
     * Records an edit of a story, whose captions may already be outdated by an earlier edit. If `isCorrection` is true,
     * the later actions are to be repeated by phase instead of keeping their times.
     */
    noteEdit(before: Scenario, after: Scenario, isCorrection: boolean): void {
      if (current.has(after)) return;
      const basis = described.get(before) ?? before;
      if (!isSameRun(basis, after)) described.set(after, basis);
      if (isCorrection) corrected.add(after);
      doubts.set(after.captions ?? [], toCheckIn(before));
    },

    /** Returns an outdated story's new script, including the actions that come after the edit. */
    correct(protocol: Protocol, story: Scenario): InterruptibleTask<CorrectedScript> {
      return corrected.has(story)
        ? repeatActionsByPhase(protocol, story, described.get(story) ?? story)
        : keepActionTimes(protocol, story);
    },

    /** Returns true if a story is an edited run: free play whose computed captions its author has taken over. */
    *recognise(protocol: Protocol, story: Scenario): InterruptibleTask<boolean> {
      return isStoryMadeFromFreePlay(
        yield* narrationOf(protocol, described.get(story) ?? story),
        story,
      );
    },

    /**
     * Returns the scenario `edited` with the story's captions updated to match it. The result ends just after its last
     * step, unless the story had continued beyond its own last step.
     */
    *retell(protocol: Protocol, story: Scenario, edited: Scenario): InterruptibleTask<Scenario> {
      const basis = described.get(story) ?? story;
      const before = yield* narrationOf(protocol, basis);
      const after = yield* narrationOf(protocol, edited);
      const { captions, toCheck } = mergeCaptions(story.captions ?? [], before, after);
      const ownEndMicros = basis.untilMicros > lastStepMicrosOf(basis) + 1 ? basis.untilMicros : 0;
      const untilMicros = Math.max(ownEndMicros, lastStepMicrosOf({ ...edited, captions }) + 1);
      const retold = { ...edited, captions, untilMicros };
      markCurrent(retold, [...new Set([...toCheckIn(story), ...toCheck])]);
      attachFreePlayStepsToStops(retold, after);
      return retold;
    },
  };
};

export type CaptionUpdater = ReturnType<typeof createCaptionUpdater>;
