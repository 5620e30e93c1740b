import { judgeRun } from '../../../check/run/judge-run.ts';
import { endMicrosOf } from '../../../hunt/safeguards/final-harm.ts';
import { firstHarm } from '../../../hunt/safeguards/harm.ts';
import { presimulateRun } from '../../../session/comparison/record-run.ts';
import type { RunComparison } from '../../../session/state.ts';
import type { RuleScenario } from '../../../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { defineStories } from '../../../story/parse-story.ts';
import { ruleComparisonOf } from '../../analyse/comparison/compare-rule.ts';

const files = import.meta.glob<string>('../../../protocols/*/teaching/show-why.story', {
  import: 'default',
  query: '?raw',
});

/**
 * Loads the stories that the "Show why" button prefers to a rule's usual counterexample. They are kept out of
 * `ruleScenarios`, because stored figures refer to those runs by rule.
 */
const loadPreferred = async (protocol: Protocol): Promise<readonly RuleScenario[]> => {
  const text = await files[`../../../protocols/${protocol.id}/teaching/show-why.story`]?.();
  const { storyWords = { settings: {} } } = protocol;
  return text === undefined ? [] : defineStories(text, { ...protocol, storyWords }).ruleScenarios();
};

/**
 * Returns a comparison of a rule's story with and without the rule. It ends at the first violation, before a repair can
 * hide it. If the violation is that something never happens, the story runs to its usual end.
 */
export const loadRunsWithAndWithoutRule = async (
  protocol: Protocol,
  counterexample: RuleScenario,
  signal?: AbortSignal,
): Promise<RunComparison> => {
  const preferred = await loadPreferred(protocol);
  const { breaks, rule, scenario } =
    preferred.find((each) => each.rule === counterexample.rule) ?? counterexample;
  const whole = ruleComparisonOf(protocol, scenario, rule);
  const { run } = await presimulateRun(
    protocol,
    whole.sides[1].scenario,
    scenario.untilMicros,
    signal,
  );
  const harm = firstHarm(judgeRun(run, { properties: [breaks] }));
  return harm ? { ...whole, untilMicros: endMicrosOf(harm) } : whole;
};
