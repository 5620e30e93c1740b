import type { InterruptibleTask } from '../../narration/index.ts';
import type { ReplayInOtherSetup } from '../../narration/setup.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Lets the tools of free play edit a story that has computed captions. */
export interface StoryEditor {
  /** Returns a story's run as free play. */
  readonly asFreePlay: (story: Scenario) => Scenario;
  /** Converts an edited run of that free play back into the story, with its captions updated. */
  readonly asStory: (story: Scenario, edited: Run) => InterruptibleTask<Run>;
  /** Replays a story's actions in another setup by phase and role, with its captions up to date. */
  readonly replayIn: (story: Run, setup: Scenario) => InterruptibleTask<ReplayInOtherSetup>;
}

/** The state of the open story's captions. */
export interface StoryCaptionsState {
  /** The author's captions and questions that an edit may have made false. */
  readonly toCheck: readonly string[];
  /** True if the captions are out of date, because they still describe the run from before an edit. */
  readonly isOutdated: boolean;
  /** Set while a story with computed captions is being authored. */
  readonly editor: StoryEditor | null;
  /** Accepts the captions as they are, without updating any, and clears `toCheck`. */
  readonly accept: () => void;
}
