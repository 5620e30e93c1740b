import { isChanged } from '../changes/changes.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Protocol } from './protocol.ts';

type PartTeller = Pick<Protocol, 'describePart'>;

/** The availability of any protocol when no server is running. */
const NOBODY = { text: 'all are down', brief: 'all down', able: false } as const;

/** Binds `describePart` to a scenario's rules and the keys to name. What a side of a changed algorithm can do is unknown. */
export const underRules = (
  protocol: PartTeller,
  scenario: Pick<Scenario, 'changes' | 'rulesOff'> = {},
  keys: readonly string[] = [],
): PartTeller => ({
  describePart(size, total, live) {
    if (size === 0) return NOBODY;
    return isChanged(scenario)
      ? { text: 'running', brief: 'running', able: size === total || 'partly', isUnknown: true }
      : protocol.describePart(size, total, live, scenario.rulesOff ?? [], keys);
  },
});
