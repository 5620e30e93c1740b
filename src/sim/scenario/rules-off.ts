import type { RuleId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import type { Scenario } from './scenario.ts';

/** The rules that a scenario switches off, and from when. */
export type RulesOff = Pick<Scenario, 'rulesOff' | 'rulesOffFromMicros'>;

/** Returns the rules that are off at a time. */
export const rulesOffAt = (
  { rulesOff = [], rulesOffFromMicros = 0 }: RulesOff,
  atMicros: Micros,
): readonly RuleId[] => (atMicros < rulesOffFromMicros ? [] : rulesOff);
