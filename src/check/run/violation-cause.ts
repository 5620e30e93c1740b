import { isChanged } from '../../sim/changes/changes.ts';
import { choiceOf } from '../../sim/changes/choice.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { guarantorOf } from './guarantees.ts';
import type { MonitoredRun, PropertyVerdict } from './property-verdict.ts';

/**
 * Why a property could be violated: the protocol `allows` it, the run broke an `assumption`, a `rule` is
 * switched off, the algorithm has a `change`, or the protocol has a `bug`.
 */
export type ViolationCause = 'allows' | 'assumption' | 'rule' | 'change' | 'bug';

/** Returns why a violated property could be violated in a run. */
export const causeOf = (
  { protocol, scenario }: Pick<MonitoredRun, 'protocol' | 'scenario'>,
  { id, promised }: Pick<PropertyVerdict, 'id' | 'promised'>,
): ViolationCause => {
  if (guarantorOf(protocol, id, parametersOf(protocol, scenario)) === null) return 'allows';
  if (isChanged(scenario)) return 'change';
  if ((scenario.rulesOff ?? []).length > 0 || choiceOf(scenario)) return 'rule';
  return promised ? 'bug' : 'assumption';
};

/** Returns whether the unmodified protocol never promised to prevent a violation with this cause. */
export const isExpectedCause = (cause: ViolationCause | undefined): boolean =>
  cause === 'allows' || cause === 'assumption';
