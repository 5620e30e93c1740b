import type { RunComparison } from '../../../session/state.ts';
import { pageSession } from '../../../session/store.ts';
import type { RuleId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { omitFields } from '../../../sim/scenario/fields.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/**
 * A run up to this long is compared in full. A longer one is compared until `WHILE_MICROS` after its last action or the
 * time played, whichever is later.
 */
const LONGEST_MICROS: Micros = 20_000_000;
const WHILE_MICROS: Micros = 3_000_000;

/** Returns the end time of a comparison, given how far the scenario has been played. */
export const comparisonEndMicros = (scenario: Scenario, playedMicros: Micros): Micros => {
  const { untilMicros, script } = scenario;
  if (untilMicros <= LONGEST_MICROS) return untilMicros;
  const last = script.reduce((latest, { atMicros }) => Math.max(latest, atMicros), playedMicros);
  return Math.min(untilMicros, last + WHILE_MICROS);
};

/** Returns the scenario with a rule enabled or disabled from the start, and without its expectations. */
export const withRuleSwitched = (scenario: Scenario, rule: RuleId, on: boolean): Scenario => {
  const { rulesOff: before = [], ...rest } = {
    ...omitFields(scenario, 'actions', 'expectations'),
    script: scenario.script,
  };
  const others = before.filter((each) => each !== rule);
  const rulesOff = on ? others : [...others, rule];
  return rulesOff.length === 0 ? rest : { ...rest, rulesOff };
};

/**
 * Returns the comparison of a scenario with and without a rule.
 *
 * @param playedMicros the time played so far; the comparison extends beyond it
 */
export const ruleComparisonOf = (
  protocol: Protocol,
  scenario: Scenario,
  rule: RuleId,
  playedMicros: Micros = 0,
): RunComparison => {
  const found = protocol.rules.find(({ id }) => id === rule);
  const side = (label: string, on: boolean) => ({
    label,
    scenario: withRuleSwitched(scenario, rule, on),
  });
  return {
    title: found?.title ?? rule,
    about: found?.claim ?? '',
    protocol,
    sides: [side('With the rule', true), side('Without it', false)],
    untilMicros: comparisonEndMicros(scenario, playedMicros),
  };
};

/** Opens a scenario with and without a rule, side by side. */
export const openRuleComparison = (...setup: Parameters<typeof ruleComparisonOf>): void =>
  pageSession.compare(ruleComparisonOf(...setup));

/** Opens the current run beside a run with the same actions, in which its first switched-off rule is on. */
export const compareWithRuleOn = (): void => {
  const { nowMicros, protocol, scenario } = pageSession.playback.theRun();
  const [rule] = scenario.rulesOff ?? [];
  if (rule !== undefined) openRuleComparison(protocol, scenario, rule, nowMicros);
};
