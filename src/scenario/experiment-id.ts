import type { FreePlayExperiment } from '../sim/protocol/free-play.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { slugOf } from '../text/slug.ts';

/** Returns the ID by which links and files name an experiment. */
export const experimentId = ({ id, title }: Pick<FreePlayExperiment, 'id' | 'title'>): string =>
  id ?? slugOf(title);

/** Returns whether a scenario began with this experiment. */
export const beganWith = (scenario: Scenario, experiment: FreePlayExperiment): boolean =>
  scenario.freePlay?.experiment === experimentId(experiment);
