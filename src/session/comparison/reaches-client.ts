import { compareSafeguard } from '../../hunt/safeguards/compare.ts';
import type { Safeguard } from '../../hunt/safeguards/safeguard.ts';
import { loadNarrator } from '../../narration/index.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { findFollowUpThatHarmsClient } from './follow-up.ts';
import { presimulateRun } from './record-run.ts';

/**
 * Returns true if, without a safeguard's rule, one of the user's writes is lost or missed by a read, either at once or
 * after further repairs and reads.
 */
export const isViolationVisibleToClient = async (
  protocol: Protocol,
  scenario: Scenario,
  safeguard: Safeguard,
): Promise<boolean> => {
  await loadNarrator(protocol);
  const { harmMicros, property, untilMicros } = safeguard;
  const { sides } = compareSafeguard(protocol, scenario, safeguard);
  const { run: real } = await presimulateRun(protocol, sides[0].scenario, 0);
  const { run: altered } = await presimulateRun(protocol, sides[1].scenario, harmMicros);
  const finding = altered.broken.find(({ monitor }) => monitor.id === property);
  // Continue from the end of the search. By then, a value that only one server discarded has been restored.
  return findFollowUpThatHarmsClient([real, altered], untilMicros, finding?.violation.nodes ?? [], {
    mayWrite: false,
  }).reachesClient;
};
