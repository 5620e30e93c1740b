import { findSetupSharedByPair, secondClusterSetup } from '../../narration/pairs.ts';
import {
  changeSetupKeepingLeaderRegion,
  describedSettingsOf,
  type ScenarioChanges,
  settingDifferencesOf,
} from '../../narration/setup.ts';
import type { SecondCluster } from '../../scenario/links/second-cluster-link.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { baseSetupOf } from './shown-setup.ts';

/** Returns whether any setting, rule or formula differs from a base. */
export const canReset = (
  protocol: Protocol,
  scenario: Scenario,
  base = baseSetupOf(protocol, scenario),
): boolean => settingDifferencesOf(protocol, scenario, base).length > 0;

const copySettings = (protocol: Protocol, from: Scenario, to: Scenario): ScenarioChanges => {
  const present = describedSettingsOf(protocol, to);
  const changes: ScenarioChanges = {};
  // Skip the setting “timeouts”, which only summarises parameters that are copied one by one.
  for (const [index, { copyTo, data, kind }] of describedSettingsOf(protocol, from).entries())
    if (kind !== 'timeouts' && !isSameValue(data, present[index]?.data))
      Object.assign(changes, copyTo({ ...to, ...changes }));
  return changes;
};

/** Lists the changes that, in turn, restore every setting, rule and formula. */
export const listResetChanges = (
  protocol: Protocol,
  scenario: Scenario,
  base = baseSetupOf(protocol, scenario),
): readonly ScenarioChanges[] => {
  const first = copySettings(protocol, base, scenario);
  // A second pass is needed, because one change can cause another: removing the regions shortens the timeouts that were
  // just restored.
  const after = changeSetupKeepingLeaderRegion(protocol, scenario, first);
  // Also restore each client's preferred server, which placing it in a region had set to the nearest.
  const clients = after.clients.map((client, index) => {
    const { prefers: _nearest, ...rest } = client;
    const prefers = (base.clients[index] ?? client).prefers;
    return { ...rest, ...(prefers && { prefers }) };
  });
  return [first, { clients, ...copySettings(protocol, base, after) }];
};

/** Returns the setups of a fresh pair of two protocols, at a size that suits both. Empty if there is no such size. */
const freshPairOf = (protocol: Protocol, secondCluster: SecondCluster): readonly Scenario[] => {
  const first = { protocol, scenario: baseSetupOf(protocol, secondCluster.basis) };
  const second = {
    ...secondCluster,
    scenario: baseSetupOf(secondCluster.protocol, secondCluster.scenario),
  };
  try {
    const scenario = findSetupSharedByPair(first, second);
    return [scenario, secondClusterSetup({ protocol, scenario }, second)];
  } catch (error) {
    if (error instanceof ScenarioError) return [];
    throw error;
  }
};

/** Returns the setup to which one cluster of a pair is reset. `protocol` is the first cluster's. */
export const resetSetupOfPairedCluster = (
  protocol: Protocol,
  secondCluster: SecondCluster,
  isSecond: boolean,
): Scenario | undefined => {
  const [first, second] = secondCluster.originals ?? freshPairOf(protocol, secondCluster);
  if (!isSecond || !second) return first;
  // The second cluster keeps its present clients, because each must use the counterpart of its server in the first.
  return {
    ...second,
    clients: second.clients.map((each, index) => secondCluster.scenario.clients[index] ?? each),
  };
};
