import { isWhatIfCase } from '../../protocols/free-play.ts';
import { isDestruction } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Cuts, linkKey } from './partitions.ts';

/**
 * Returns the links that a What if case cuts only so that a server's last messages never arrive. They are part of
 * its destruction, and are neither drawn nor told.
 */
export const quietCutsOf = (scenario: Scenario): Cuts => {
  const actions = isWhatIfCase(scenario) ? scenario.script.map((each) => each.intervention) : [];
  return new Set(
    actions.flatMap((cut, index) =>
      cut.kind === 'cut' &&
      actions.slice(index).some((later) => isDestruction(later) && later.node === cut.from)
        ? linkKey(cut.from, cut.to)
        : [],
    ),
  );
};
