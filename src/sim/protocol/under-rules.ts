import { isChanged } from '../changes/changes.ts';
import type { Micros } from '../data/time.ts';
import { type RulesOff, rulesOffAt } from '../scenario/rules-off.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { Protocol } from './protocol.ts';

type PartTeller = Pick<Protocol, 'describePart'>;

/** The availability of any protocol when no server is running. */
const NOBODY = { text: 'all are down', brief: 'all down', able: false } as const;

/** Binds `describePart` to a scenario's rules at a time, by default its end, and to the keys to name. What a side of a changed algorithm can do is unknown. */
export const underRules = (
  protocol: PartTeller,
  scenario: Pick<Scenario, 'changes'> & RulesOff = {},
  keys: readonly string[] = [],
  atMicros: Micros = Number.POSITIVE_INFINITY,
): PartTeller => ({
  describePart(size, total, live) {
    if (size === 0) return NOBODY;
    return isChanged(scenario)
      ? { text: 'running', brief: 'running', able: size === total || 'partly', isUnknown: true }
      : protocol.describePart(size, total, live, rulesOffAt(scenario, atMicros), keys);
  },
});
