import { advanceIncrementally, type InterruptibleTask } from '../../narration/index.ts';
import { asFreePlay } from '../../narration/retelling.ts';
import { type ReplayInOtherSetup, replayInOtherSetupIncrementally } from '../../narration/setup.ts';
import { runOptions } from '../../scenario/run-options.ts';
import { Run } from '../../sim/run/run.ts';
import { withoutOrigin } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { CaptionUpdater } from './caption-updater.ts';
import type { StoryEditor } from './state.ts';

/** Creates the conversions between a story and the run of free play that it narrates. */
export const createStoryEditor = ({ retell }: CaptionUpdater): StoryEditor => {
  function* asStory(
    story: Scenario,
    { nowMicros, protocol, scenario }: Run,
  ): InterruptibleTask<Run> {
    const retold = yield* retell(protocol, story, {
      ...withoutOrigin(scenario),
      ...(story.title !== undefined && { title: story.title }),
      ...(story.afterwards !== undefined && { afterwards: story.afterwards }),
    });
    const run = Run.start(protocol, retold, runOptions);
    yield* advanceIncrementally(run, Math.min(nowMicros, retold.untilMicros - 1));
    return run;
  }

  function* replayIn(
    { nowMicros, protocol, scenario }: Run,
    setup: Scenario,
  ): InterruptibleTask<ReplayInOtherSetup> {
    const original = Run.start(protocol, asFreePlay(scenario));
    yield* advanceIncrementally(original, nowMicros);
    const replay = yield* replayInOtherSetupIncrementally(original, asFreePlay(setup));
    const run = yield* asStory(scenario, replay.run);
    const atMicros = Math.min(replay.atMicros, run.scenario.untilMicros - 1);
    return { run, atMicros, authored: run.scenario.script, gaps: replay.gaps };
  }

  return { asFreePlay, asStory, replayIn };
};
