import { formatDuration } from '../../kit/presentation/words.ts';
import { uncapitalised } from '../../scenario/wording.ts';
import type { ParameterSpecification } from '../../sim/protocol/paper.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import { clientSettingsOf, parametersOf } from '../../sim/world/nodes.ts';
import type { ColumnSetup } from '../runs/setup.ts';
import type { ComparedProtocol } from './compared-protocol.ts';
import type { ComparisonColumn } from './comparison.ts';

/** Formats a parameter: `shipping delay 50 ms`, `answer a write after: none`. */
const settingText = (
  specification: ParameterSpecification | undefined,
  name: string,
  value: ParameterValue,
): string => {
  const label = uncapitalised(specification?.label ?? name);
  switch (specification?.kind) {
    case 'duration':
      return `${label} ${formatDuration(Number(value))}`;
    case 'switch':
      return `${label} ${value === true ? 'on' : 'off'}`;
    case 'choice':
      return `${label}: ${specification.choices.find((choice) => choice.value === value)?.label ?? value}`;
    default:
      return `${label} ${value}`;
  }
};

/** Returns the protocol's name, followed by the user's changes. */
export const titleOf = (
  protocol: Protocol,
  { parameters = {}, rulesOff = [] }: ComparedProtocol,
): string =>
  [
    protocol.title,
    ...Object.entries(parameters).map(([name, value]) =>
      settingText(
        protocol.parameters.find((each) => each.name === name),
        name,
        value,
      ),
    ),
    ...rulesOff.map(
      (id) => `without “${protocol.rules.find((rule) => rule.id === id)?.title ?? id}”`,
    ),
  ].join(', ');

/** Returns the facts that head a column: title, variant, copies, fault tolerance and timeouts. */
export const describeColumn = ({
  contender,
  evaluation,
  protocol,
  scenario,
}: ColumnSetup): Pick<ComparisonColumn, 'title' | 'deployment' | 'timeouts'> => {
  const parameters = parametersOf(protocol, scenario);
  const { attempts, timeoutMicros } = clientSettingsOf(protocol, scenario);
  return {
    title: titleOf(protocol, contender),
    deployment: evaluation.describe?.(scenario.nodes, parameters) ?? null,
    timeouts: [
      ...Object.entries(evaluation.timeouts ?? {}).map(
        ([label, names]) =>
          `${label} ${names.map((name) => formatDuration(Number(parameters[name]))).join(' to ')}`,
      ),
      `client ${formatDuration(timeoutMicros)}${attempts === 1 ? ' (no retries)' : ''}`,
    ],
  };
};
