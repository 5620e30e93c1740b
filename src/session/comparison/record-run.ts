import { outcomeLogOf } from '../../narration/index.ts';
import { withoutExperiment } from '../../scenario/free-play-label.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

const EVENTS_PER_SLICE = 1_000;

/** A run that has been simulated in advance, and is positioned at its end. */
export interface PresimulatedRun {
  readonly run: Run;
  /** A sentence that says why the run ended early, or null. */
  readonly halt: string | null;
}

/** A run, and the same run without a rule. */
export type RunsWithAndWithoutRule = readonly [real: Run, altered: Run];

/** Reads a run at an earlier time, and then returns it to its position. */
export const readRunAtTime = <Result>(run: Run, atMicros: Micros, read: () => Result): Result => {
  const { nowMicros } = run;
  run.seekTo(Math.min(atMicros, nowMicros));
  const result = read();
  run.seekTo(nowMicros);
  return result;
};

/** Simulates a scenario without its story, yielding to the page. Rejects with a `ScenarioError` if it cannot start. */
export const presimulateRun = async (
  protocol: Protocol,
  scenario: Scenario,
  untilMicros: Micros,
  signal?: AbortSignal,
): Promise<PresimulatedRun> => {
  const run = Run.start(
    protocol,
    {
      ...withoutExperiment(omitFields(scenario, 'narration')),
      untilMicros: Math.max(scenario.untilMicros, untilMicros),
    },
    runOptions,
  );
  try {
    while (!run.advanceSome(untilMicros, EVENTS_PER_SLICE)) {
      // Update the log of outcomes after each slice. If it fell far behind, it would restart in the middle of the run.
      outcomeLogOf(run);
      await new Promise((resolve) => setTimeout(resolve));
      signal?.throwIfAborted();
    }
    return { run, halt: null };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    run.seekTo(run.nowMicros - 1);
    return { run, halt: `${error.what} The run ends here.` };
  }
};
