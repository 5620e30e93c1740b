import {
  advanceIncrementally,
  computeEpisodeIncrementallyAt,
  episodeOfLastActionAt,
  type InterruptibleTask,
  type NarrationStop,
} from '../../narration/index.ts';
import type { RunWithMovedAction } from '../../narration/moments.ts';
import { scenarioWithoutActions } from '../../narration/setup.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';

/** A run that has been simulated to its last stop, or to a violation after that. */
export interface RunAtEnding {
  readonly run: Run;
  readonly lastStop: NarrationStop | undefined;
}

/** Simulates an edited run up to its result, a little at a time. */
export function* runToEnding(
  protocol: Protocol,
  { scenario, violation }: RunWithMovedAction,
): InterruptibleTask<RunAtEnding> {
  const run = Run.start(protocol, scenario, {
    ...runOptions,
    authored: scenarioWithoutActions(scenario).script,
  });
  yield* advanceIncrementally(run, scenario.script.at(-1)?.atMicros ?? 0);
  yield* computeEpisodeIncrementallyAt(run);
  const lastStop = episodeOfLastActionAt(run)?.stops.at(-1);
  const endMicros = Math.max(run.nowMicros, lastStop?.atMicros ?? 0, violation?.atMicros ?? 0);
  yield* advanceIncrementally(run, Math.min(endMicros, scenario.untilMicros));
  return { run, lastStop };
}
