import { findLine, type Listing, type ParameterCondition } from '../../kit/algorithm/listing.ts';
import type { ParameterSpecification } from '../../sim/protocol/paper.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { listingFor } from './find-line.ts';

/**
 * Lists the values to try for a parameter. For a number, the stories' values come first, since they give a sensible
 * value for a feature that 0 turns off.
 */
const candidatesOf = (
  { scenarios }: Protocol,
  parameter: ParameterSpecification,
  conditions: readonly ParameterCondition[],
): readonly ParameterValue[] => {
  if (parameter.kind === 'switch') return [true, false];
  if (parameter.kind === 'choice') return parameter.choices.map(({ value }) => value);
  return [
    ...scenarios.flatMap(({ scenario }) => scenario.parameters?.[parameter.name] ?? []),
    parameter.default,
    ...conditions.flatMap(({ values }) =>
      values.flatMap((value) => [Number(value), Number(value) + 1]),
    ),
  ];
};

/**
 * Returns the scenario with the parameters changed so that its variant of the pseudocode includes a line. No other
 * parameter changes.
 */
export const withParametersThatShowLine = (
  protocol: Protocol,
  listing: Listing,
  scenario: Scenario,
  lineId: string,
): Scenario => {
  const line = findLine(listing, lineId);
  if (line === undefined) return scenario;
  const shown = findLine(listingFor(listing, protocol, scenario), lineId);
  if (shown !== undefined && (shown === line || line.id !== lineId)) return scenario;
  const current = parametersOf(protocol, scenario);
  const changes = protocol.parameters.flatMap((parameter) => {
    const conditions = line.conditions.filter((each) => each.parameter === parameter.name);
    const fits = (value: ParameterValue | undefined): boolean =>
      conditions.every(({ isNegated, values }) => values.includes(String(value)) !== isNegated);
    const value = fits(current[parameter.name])
      ? undefined
      : candidatesOf(protocol, parameter, conditions).find(fits);
    return value === undefined ? [] : [[parameter.name, value] as const];
  });
  return { ...scenario, parameters: { ...scenario.parameters, ...Object.fromEntries(changes) } };
};
