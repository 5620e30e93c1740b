import type { RuleId } from '../sim/data/identifiers.ts';
import type { Micros } from '../sim/data/time.ts';
import type { LibraryScenario, RuleScenario } from '../sim/protocol/parts/teaching.ts';
import { omitFields } from '../sim/scenario/fields.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';

/**
 * A scenario with its ID, description and opening time. `rule` names a rule whose absence violates the
 * property `breaks`; `isOff` is true if the story runs without it.
 */
export interface Story {
  /** The ID used in links, if any. */
  readonly id: string | null;
  /** The description; may be empty. */
  readonly summary: string;
  readonly opensAtMicros?: Micros | undefined;
  readonly scenario: Scenario;
  readonly rule: { readonly id: RuleId; readonly breaks: string; readonly isOff: boolean } | null;
}

/** An error in a story. Lines count from 1. */
export interface StoryProblem {
  readonly line: number;
  /** The problem and its fix. */
  readonly sentence: string;
}

/** A remark about a line that does not prevent the run. */
export interface StoryNotice extends StoryProblem {
  /** Set if the run is not the one that the line asks for. A command refuses it, but the page still opens it. */
  readonly isError?: boolean;
}

type TitledScenario = LibraryScenario['scenario'];

const hasTitle = (scenario: Scenario): scenario is TitledScenario => scenario.title !== undefined;

/** Converts the stories that have an ID to library entries. */
export const libraryScenarios = (stories: readonly Story[]): readonly LibraryScenario[] =>
  stories.flatMap(({ id, summary, opensAtMicros, scenario }) =>
    id === null || !hasTitle(scenario) ? [] : [{ id, summary, scenario, opensAtMicros }],
  );

/** Returns each rule's counterexample story, with the rule switched on. */
export const ruleScenarios = (stories: readonly Story[]): readonly RuleScenario[] =>
  stories.flatMap(({ rule, scenario }) => {
    if (rule === null || !hasTitle(scenario)) return [];
    if (!rule.isOff) return [{ rule: rule.id, breaks: rule.breaks, scenario }];
    const { rulesOff = [], ...rest } = {
      ...omitFields(scenario, 'expectations'),
      title: scenario.title,
    };
    const others = rulesOff.filter((id) => id !== rule.id);
    return [
      {
        rule: rule.id,
        breaks: rule.breaks,
        scenario: others.length === 0 ? rest : { ...rest, rulesOff: others },
      },
    ];
  });
