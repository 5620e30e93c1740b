import { withoutExperiment } from '../../scenario/free-play-label.ts';
import type { Micros } from '../../sim/data/time.ts';
import { omitFields, STORY_GROUPS } from '../../sim/scenario/fields.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Ends a scenario at a time, and strips its story, which a changed run would contradict. */
export const endedAt = (scenario: Scenario, untilMicros: Micros): Scenario => ({
  ...withoutExperiment(omitFields(scenario, ...STORY_GROUPS)),
  script: scenario.script.filter(({ atMicros }) => atMicros <= untilMicros),
  untilMicros,
});
