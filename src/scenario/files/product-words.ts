/** Lets a story give a setting as Setup shows it for a real system: `with acks=1`. */

import type { ParameterSpecification } from '../../sim/protocol/paper.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { productSettingsOf } from '../real-system-settings.ts';
import { REAL_SYSTEMS } from '../real-systems.ts';

/** Products differ in what they put between a name and its value. */
const normalise = (text: string): string =>
  text
    .replace(/[\s=:'"]+/g, ' ')
    .trim()
    .toLowerCase();

const listCandidates = (
  parameter: ParameterSpecification,
  typed: string,
  nodes: number,
): readonly ParameterValue[] => {
  if (parameter.kind === 'choice') return parameter.choices.map(({ value }) => value);
  if (parameter.kind === 'switch') return [true, false];
  return typed.match(/\d+$/)?.map(Number) ?? Array.from({ length: nodes }, (_, index) => index + 1);
};

const translateSetting = (protocol: Protocol, scenario: Scenario, item: string): string => {
  const typed = normalise(item);
  for (const { id } of REAL_SYSTEMS.filter((system) => system.protocol === protocol.id))
    for (const parameter of protocol.parameters) {
      const { name, spell } = productSettingsOf(id)[parameter.name] ?? {};
      const value = listCandidates(parameter, typed, scenario.nodes).find((each) => {
        const word = spell?.(each, scenario);
        if (word === undefined || name === undefined) return false;
        // A value such as QUORUM does not name its setting.
        const forms = /^[A-Z]+$/.test(word)
          ? [`${name} ${word}`, `${parameter.name} ${word}`]
          : [word];
        return forms.map(normalise).includes(typed);
      });
      if (value !== undefined) return ` ${parameter.name} ${value}`;
    }
  return item;
};

/** Rewrites the products' settings in some lines of a story, counted from 1, as the protocol's own. */
export const translateProductWords = (
  protocol: Protocol,
  scenario: Scenario,
  text: string,
  lines: readonly number[],
): string =>
  text
    .split('\n')
    .map((line, index) =>
      lines.includes(index + 1)
        ? line.replace(
            /^(\s*(?:on\s.*?)?\bwith)(\s.*)/i,
            (_, start: string, items: string) =>
              start +
              items
                .split(',')
                .map((item) => translateSetting(protocol, scenario, item))
                .join(','),
          )
        : line,
    )
    .join('\n');
