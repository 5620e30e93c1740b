import { initialDialStrengthOf } from '../../narration/dial.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Degradation, Intervention } from '../../sim/scenario/intervention.ts';

/** Lists the lossy and the slow network at their first strengths. */
export const listDegradations = (run: Run): readonly Degradation[] =>
  (['loss', 'extraDelayMicros'] as const).map((axis) => ({
    [axis]: initialDialStrengthOf(run, axis),
  }));

/** Returns the action that makes the network between servers lossy or slow from now on. */
export const degradeNetwork = (betweenServers: Degradation): Intervention => ({
  kind: 'setLink',
  settings: {},
  betweenServers,
});
