import { withoutExperiment } from '../../scenario/free-play-label.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Ends a scenario at a time, and strips its story, which a changed run would contradict. */
export const endedAt = (
  {
    afterwards: _afterwards,
    captions: _captions,
    challenge: _challenge,
    expectations: _expectations,
    expectedValues: _expectedValues,
    ...scenario
  }: Scenario,
  untilMicros: Micros,
): Scenario => ({
  ...withoutExperiment(scenario),
  script: scenario.script.filter(({ atMicros }) => atMicros <= untilMicros),
  untilMicros,
});
