import { isSameValue } from '../sim/data/same-value.ts';
import type { LibraryScenario, RuleScenario } from '../sim/protocol/parts/teaching.ts';
import { omitFields } from '../sim/scenario/fields.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import type { Story } from './story.ts';

/** Returns a comparable form of a scenario that ignores rules and expectations. */
const withoutRules = (scenario: Scenario): unknown =>
  Object.entries({ ...omitFields(scenario, 'expectations'), rulesOff: [] }).toSorted(
    ([one], [other]) => (one < other ? -1 : 1),
  );

const ruleOf = ({ rule, breaks }: RuleScenario, { rulesOff = [] }: Scenario): Story['rule'] => ({
  id: rule,
  breaks,
  isOff: rulesOff.includes(rule),
});

/** Converts a library to stories. Rule scenarios that are not also library entries have no ID. */
export const storiesOfLibrary = (
  scenarios: readonly LibraryScenario[],
  ruleScenarios: readonly RuleScenario[],
): readonly Story[] => {
  const listed = new Set<RuleScenario>();
  const stories = scenarios.map((entry): Story => {
    const found = ruleScenarios.find(
      (each) =>
        !listed.has(each) &&
        isSameValue(withoutRules(each.scenario), withoutRules(entry.scenario)) &&
        entry.scenario.expectations?.some(({ verdict }) => verdict === each.breaks) === true,
    );
    if (found === undefined) return { ...entry, rule: null };
    listed.add(found);
    return { ...entry, rule: ruleOf(found, entry.scenario) };
  });
  const others = ruleScenarios
    .filter((each) => !listed.has(each))
    .map((each): Story => {
      const { scenario } = each;
      return { id: null, summary: '', scenario, rule: ruleOf(each, scenario) };
    });
  return [...stories, ...others];
};
