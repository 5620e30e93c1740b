import type { ParameterSpecification, Rule } from '../../sim/protocol/paper.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { formatParameter, formatParameterValue } from './parameter-text.ts';
import type { ScenarioChanges } from './rebase.ts';
import { isSetupChangeValid, parametersChange } from './setup.ts';

/** A setup that differs from another in one mode: a parameter that selects a variant of the protocol. */
export interface SetupVariant {
  /** The parameter's name. */
  readonly id: string;
  /** The mode's value as a phrase to follow the word "with": `W = 1`. */
  readonly phrase: string;
  readonly changes: ScenarioChanges;
}

/** For a mode that is a number, how many values are listed, counting up from its minimum. */
const MAX_LISTED_COUNTS = 5;

const range = (first: number, last: number): readonly number[] =>
  Array.from({ length: last - first + 1 }, (_, index) => first + index);

/** Returns every cluster size that runs with a scenario's parameters. */
export const validClusterSizesOf = (protocol: Protocol, scenario: Scenario): readonly number[] =>
  range(protocol.nodeCounts.minimum, protocol.nodeCounts.maximum).filter(
    (nodes) => !protocol.checkParameters?.(parametersOf(protocol, scenario), nodes),
  );

const isMode = ({ kind }: ParameterSpecification): boolean =>
  kind === 'choice' || kind === 'switch';

/** Returns the modes that are always shown above the stage: those that the protocol names, or else its first. */
export const mainModeParametersOf = ({
  freePlay,
  parameters,
}: Protocol): readonly ParameterSpecification[] =>
  freePlay?.modes?.flatMap((name) => parameters.filter((each) => each.name === name)) ??
  parameters.filter(isMode).slice(0, 1);

/** Returns the main modes, followed by all other choices and switches. */
export const modeParametersOf = (protocol: Protocol): readonly ParameterSpecification[] => [
  ...new Set([...mainModeParametersOf(protocol), ...protocol.parameters.filter(isMode)]),
];

/** Lists a mode's values, except those that name a server which the cluster lacks. */
const valuesOf = (mode: ParameterSpecification, nodes: number): readonly ParameterValue[] => {
  if (mode.kind === 'switch') return [true, false];
  if (mode.kind === 'count')
    return range(mode.minimum, Math.min(mode.maximum, mode.minimum + MAX_LISTED_COUNTS - 1));
  return mode.kind === 'choice'
    ? mode.choices
        .map(({ value }) => value)
        .filter((value) => Number(/^n(\d+)$/.exec(value)?.[1] ?? 0) <= nodes)
    : [];
};

/**
 * Like `valuesOf`, but of several values that mean the same in a scenario, keeps only one: the scenario's own, or else
 * the last.
 */
export const distinctParameterValuesOf = (
  protocol: Protocol,
  scenario: Scenario,
  mode: ParameterSpecification,
): readonly ParameterValue[] => {
  const present = parametersOf(protocol, scenario);
  const values = valuesOf(mode, scenario.nodes);
  const labelOf = (value: ParameterValue): string => formatParameterValue(mode, value, present);
  const ranked = [...values, present[mode.name] ?? mode.default];
  return values.filter(
    (value) => value === ranked.findLast((each) => labelOf(each) === labelOf(value)),
  );
};

/** Returns every valid setup that differs from a scenario's in one mode, main modes first. */
export const setupVariantsOf = (protocol: Protocol, scenario: Scenario): readonly SetupVariant[] =>
  modeParametersOf(protocol)
    .flatMap((mode) =>
      distinctParameterValuesOf(protocol, scenario, mode)
        .filter((value) => value !== parametersOf(protocol, scenario)[mode.name])
        .map((value) => ({
          id: mode.name,
          phrase: formatParameter(mode, value, parametersOf(protocol, scenario)),
          changes: parametersChange(protocol, scenario, { [mode.name]: value }),
        })),
    )
    .filter(({ changes }) => isSetupChangeValid(protocol, scenario, changes));

/** Returns the rules that have an effect in a scenario's modes. */
export const applicableRulesOf = (protocol: Protocol, scenario: Scenario): readonly Rule[] => {
  const values = parametersOf(protocol, scenario);
  return protocol.rules.filter(
    ({ modes }) =>
      modes === undefined ||
      Object.entries(modes).some(([name, listed]) => listed.some((each) => each === values[name])),
  );
};
