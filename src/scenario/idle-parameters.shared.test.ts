import { expect, it } from 'vitest';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { Run } from '../sim/run/run.ts';
import { parametersOf } from '../sim/world/nodes.ts';

const STORIES = 3;
const EVENTS = 1_500;

const valuesOf = (parameter) => {
  if (parameter.kind === 'switch') return [true, false];
  if (parameter.kind === 'choice') return parameter.choices.map(({ value }) => value);
  return [parameter.default, Math.min(parameter.maximum, parameter.minimum + 1)];
};

const trafficOf = (protocol, scenario) => {
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceSome(scenario.untilMicros, EVENTS);
  return JSON.stringify(
    [...run.records].map(({ atMicros, node, sent }) => [
      atMicros,
      node,
      sent.map(({ message }) => message),
    ]),
  );
};

export const appliesTo = ({ parameters }) => parameters.some(({ needs }) => needs);

export const tests: SharedTests = (protocol) => {
  const cases = protocol.parameters.flatMap((parameter) =>
    Object.entries(parameter.needs ?? {}).map(([mode, listed]) => ({ parameter, mode, listed })),
  );
  it.each(cases)(
    '$parameter.name changes nothing without its $mode',
    ({ listed, mode, parameter }) => {
      const modes = valuesOf(protocol.parameters.find(({ name }) => name === mode));
      expect(modes).toEqual(expect.arrayContaining(listed));
      const busiest = protocol.scenarios
        .map(({ scenario }) => scenario)
        .filter(
          ({ disks, script }) =>
            !disks &&
            script.every(
              (each) => !('message' in each.intervention || 'timer' in each.intervention),
            ),
        )
        .sort((one, other) => other.script.length - one.script.length)
        .slice(0, STORIES);
      const groups = modes
        .filter((value) => !listed.includes(value))
        .flatMap((value) =>
          busiest.map((story) =>
            valuesOf(parameter)
              .map((own) => ({
                ...story,
                parameters: { ...story.parameters, [mode]: value, [parameter.name]: own },
              }))
              .filter(
                (each) => !protocol.checkParameters?.(parametersOf(protocol, each), each.nodes),
              ),
          ),
        )
        .filter(({ length }) => length > 1);
      expect(groups).not.toEqual([]);
      for (const group of groups)
        expect(new Set(group.map((each) => trafficOf(protocol, each))).size, group[0].title).toBe(
          1,
        );
    },
  );
};
