import {
  changeKeepingLeader,
  differencesOf,
  type ScenarioChanges,
  scaleTimeouts,
  settingsOf,
  timeoutScaleOf,
} from '../../narration/setup.ts';
import type { Partner } from '../../scenario/links/partner-link.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { defaultOf } from './shown-setup.ts';

/** Returns whether any setting, rule or formula differs from a base. */
export const canReset = (
  protocol: Protocol,
  scenario: Scenario,
  base = defaultOf(protocol, scenario),
): boolean => differencesOf(protocol, scenario, base).length > 0;

const copySettings = (protocol: Protocol, from: Scenario, to: Scenario): ScenarioChanges => {
  const present = settingsOf(protocol, to);
  const changes: ScenarioChanges = {};
  // The setting “timeouts” only sums up parameters, which are copied one by one.
  for (const [index, { copyTo, data, kind }] of settingsOf(protocol, from).entries())
    if (kind !== 'timeouts' && !isSameValue(data, present[index]?.data))
      Object.assign(changes, copyTo({ ...to, ...changes }));
  return changes;
};

/** Lists the changes that, in turn, restore every setting, rule and formula. */
export const listResets = (
  protocol: Protocol,
  scenario: Scenario,
  base = defaultOf(protocol, scenario),
): readonly ScenarioChanges[] => {
  const first = copySettings(protocol, base, scenario);
  // One change can cause another: leaving the regions shortens the timeouts that were just restored.
  const after = changeKeepingLeader(protocol, scenario, first);
  // Regions have also given each client its nearest server.
  const clients = after.clients.map((client, index) => {
    const { prefers: _nearest, ...rest } = client;
    const prefers = (base.clients[index] ?? client).prefers;
    return { ...rest, ...(prefers && { prefers }) };
  });
  return [first, { clients, ...copySettings(protocol, base, after) }];
};

/** Returns the setup to which a cluster of a pair is reset: as it was prepared, or its usual parameters under the first cluster's conditions. */
export const pairBaseOf = (
  { originals, protocol, scenario }: Partner,
  isSecond: boolean,
): Scenario | undefined => {
  if (originals || !isSecond) return originals?.[Number(isSecond)];
  const { parameters = {} } = defaultOf(protocol, scenario);
  const usual = { ...scenario, parameters, rulesOff: [], changes: {} };
  const scale = timeoutScaleOf(protocol, scenario);
  return isPlaced(scenario)
    ? { ...usual, parameters: scaleTimeouts(protocol, usual, scale).parameters ?? parameters }
    : usual;
};
