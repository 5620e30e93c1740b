import { bisect } from '../../sim/data/bisect.ts';
import type { Run } from '../../sim/run/run.ts';

/** Returns the number of a run's actions among its first `eventCount` events. */
export const countActionsBefore = (
  { interventions }: Pick<Run, 'interventions'>,
  eventCount: number,
): number =>
  bisect(interventions.length, (each) => (interventions[each]?.index ?? eventCount) < eventCount);
