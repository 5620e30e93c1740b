/* Finds settings that are valid, but together do not do what they seem to. */

import { formatAlternatives } from '../kit/presentation/words.ts';
import { findUnmetNeed } from '../sim/protocol/parameter-needs.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import type { ParameterValue } from '../sim/protocol/protocol-setup.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { parametersOf } from '../sim/world/nodes.ts';
import { productSettingsOf, type ReplicationSettings } from './real-system-settings.ts';
import { type RealSystem, systemSetupOf } from './real-systems.ts';

/** Returns an error if a new replication factor has taken R or W away from QUORUM. A level that the user has given is left alone. */
export const explainLostQuorum = (
  system: RealSystem,
  before: ReplicationSettings,
  after: ReplicationSettings,
  isGiven: (parameter: string) => boolean,
): readonly string[] => {
  const lost = Object.entries(productSettingsOf(system.id)).flatMap(([name, { spell }]) => {
    const isQuorum = (cluster: ReplicationSettings): boolean =>
      spell?.(cluster.parameters?.[name] ?? '', cluster) === 'QUORUM';
    return isQuorum(before) && !isQuorum(after) && !isGiven(name) ? name : [];
  });
  if (lost.length === 0) return [];
  const values = lost.map((name) => `${name} = ${after.parameters?.[name]}`).join(' and ');
  const remedy = lost.map((name) => `${name}=QUORUM`).join(' and ');
  return [
    `With a replication factor of ${after.parameters?.['N']}, ${values} ${lost.length > 1 ? 'are' : 'is'} no longer QUORUM. Also set ${remedy}, or give a number.`,
  ];
};

/** Returns an error if `rules-off-from` delays no rule. */
export const explainIdleDelay = ({
  rulesOff = [],
  rulesOffFromMicros,
}: Scenario): readonly string[] =>
  rulesOffFromMicros === undefined || rulesOff.length > 0
    ? []
    : [
        '"rules-off-from" has no effect, because no rule is switched off. Name one on a "without" line.',
      ];

/** Warns if `rules-off-from` delays a rule that a system's model needs off from the start. */
export const warnOfLateRules = (
  system: RealSystem,
  { rulesOff = [], rulesOffFromMicros }: Scenario,
): readonly string[] => {
  if (!rulesOffFromMicros) return [];
  return rulesOff
    .filter((rule) => system.settings.rulesOff?.includes(rule))
    .map(
      (rule) =>
        `${system.name} is modelled with ${rule} off, but "rules-off-from" keeps that rule on until its time. Remove "rules-off-from" for a run that behaves like ${system.name} from the start.`,
    );
};

const formatMode = (value: ParameterValue | undefined): string =>
  typeof value === 'boolean' ? (value ? 'on' : 'off') : `${value}`;

/** Returns an error if a parameter that the user has given has no effect in the scenario's modes. */
export const explainIdleParameter = (
  protocol: Protocol,
  scenario: Scenario,
  name: string,
): readonly string[] => {
  const values = parametersOf(protocol, scenario);
  const parameter = protocol.parameters.find((each) => each.name === name);
  const [mode, listed = []] = (parameter && findUnmetNeed(parameter, values)) ?? [];
  if (mode === undefined) return [];
  return [
    `"${name}" has no effect while "${mode}" is ${formatMode(values[mode])}. Remove it, or set "${mode}" to ${formatAlternatives(listed.map(formatMode))}.`,
  ];
};

/** Says so if a story states no size, and has more servers than its system because it names a further one. */
export const warnOfDefaultSize = (
  protocol: Protocol,
  { id, name }: RealSystem,
  { nodes }: Scenario,
): readonly string[] => {
  const usual = systemSetupOf(protocol, id).nodes;
  return usual === nodes
    ? []
    : [
        `This story names a server beyond n${usual}, so it has ${nodes} servers, whereas ${name} has ${usual} in the simulator. Write "with nodes ${usual}" or "with nodes ${nodes}" to choose.`,
      ];
};
