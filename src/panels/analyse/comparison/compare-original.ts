import { findStaleInterventions } from '../../../session/branches/stale-interventions.ts';
import type { RunComparison } from '../../../session/state.ts';
import { withoutChanges } from '../../../sim/changes/changes.ts';
import type { Run } from '../../../sim/run/run.ts';
import { omitFields } from '../../../sim/scenario/fields.ts';
import { comparisonEndMicros } from './compare-rule.ts';

/**
 * Returns the comparison of a run under the user's changed algorithm with the same actions under the original
 * algorithm. Actions that do not apply to the original are left out of its run.
 */
export const comparisonWithOriginal = ({
  nowMicros,
  protocol,
  scenario: shown,
}: Run): RunComparison => {
  const scenario = omitFields(shown, 'expectations');
  const original = withoutChanges(scenario);
  const stale = findStaleInterventions(protocol, original);
  const script = original.script.filter((entry) => !stale.includes(entry));
  return {
    title: 'Your change and the original',
    about: `The same actions under both algorithms${stale.length > 0 ? ', except those on messages or timers that the original does not have' : ''}.`,
    protocol,
    sides: [
      { label: 'With your change', scenario },
      { label: 'The original', scenario: { ...original, script } },
    ],
    untilMicros: comparisonEndMicros(scenario, nowMicros),
  };
};
