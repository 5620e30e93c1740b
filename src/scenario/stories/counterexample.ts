import type { RuleScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { omitFields } from '../../sim/scenario/fields.ts';
import { findStory } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Returns a rule's story with the rule off. Captions that describe the run with the rule on are dropped. */
export const counterexampleOf = (
  { scenarios }: Pick<Protocol, 'scenarios'>,
  { breaks, rule, scenario }: RuleScenario,
): Scenario => {
  const listed = findStory(scenarios, scenario)?.scenario;
  const isToldWithRule = listed !== undefined && !listed.rulesOff?.includes(rule);
  return {
    ...(isToldWithRule ? omitFields(scenario, 'narration') : scenario),
    rulesOff: [rule],
    expectations: [{ verdict: breaks, holds: false }],
  };
};
