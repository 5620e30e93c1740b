import type { ParameterSpecification } from '../../sim/protocol/paper.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Factor, FactorLevel } from '../../sim/protocol/sweep.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

const levelsOf = (
  values: readonly number[],
  unit: string,
  set: (value: number) => FactorLevel['set'],
): readonly FactorLevel[] =>
  [...new Set(values)].map((value) => ({
    label: unit === '' ? String(value) : `${value} ${unit}`,
    value,
    set: set(value),
  }));

/**
 * Returns 0.5, 1, 2 and 4 times a value, within bounds. A duration of 0 gets some short durations.
 */
const around = (value: number, minimum: number, maximum: number): readonly number[] =>
  (value === 0 ? [0, 10_000, 50_000, 100_000] : [value / 2, value, value * 2, value * 4]).filter(
    (each) => each >= minimum && each <= maximum,
  );

const ofParameter = (
  { name, ...specification }: ParameterSpecification,
  { parameters }: Scenario,
): readonly FactorLevel[] => {
  const path = `parameters.${name}`;
  const now = parameters?.[name] ?? specification.default;
  switch (specification.kind) {
    case 'duration': {
      const { maximum, minimum } = specification;
      const millis = around(Number(now), minimum, maximum).map((micros) => micros / 1_000);
      return levelsOf(millis, 'ms', (value) => ({ [path]: Math.round(value * 1_000) }));
    }
    case 'count': {
      const { maximum, minimum } = specification;
      const counts = around(Math.max(1, Number(now)), minimum, maximum).map(Math.round);
      return levelsOf(counts, '', (value) => ({ [path]: value }));
    }
    case 'perServer':
      return [];
    case 'switch':
      return [false, true].map((on) => ({ label: on ? 'on' : 'off', set: { [path]: on } }));
    case 'choice':
      return specification.choices.map(({ label, value }) => ({ label, set: { [path]: value } }));
  }
};

/** Returns the factors that a scenario offers, with initial levels: network, size, parameters and rules. */
export const factorsOf = (protocol: Protocol, scenario: Scenario): readonly Factor[] => [
  {
    name: 'Latency',
    levels: levelsOf([1, 5, 10, 20, 50], 'ms', (value) => ({
      'network.latencyMicros': [value * 1_000, value * 1_000],
    })),
  },
  {
    name: 'Loss',
    levels: levelsOf([0, 10, 20, 30], '%', (value) => ({ 'network.loss': value / 100 })),
  },
  { name: 'Servers', levels: levelsOf([3, 5, 7, 9], '', (value) => ({ nodes: value })) },
  ...protocol.parameters
    .filter(({ kind }) => kind !== 'perServer')
    .map((specification) => ({
      name: specification.label,
      levels: ofParameter(specification, scenario),
    })),
  ...protocol.rules.map(({ id, title }) => ({
    name: `Rule: ${title}`,
    levels: [
      { label: 'on', set: { rulesOff: [] } },
      { label: 'off', set: { rulesOff: [id] } },
    ],
  })),
];
