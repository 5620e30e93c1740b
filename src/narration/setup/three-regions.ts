/**
 * Helpers for the “Three regions” placement. It is meant to survive the loss of one region, which needs a replica of
 * every key in each.
 */

import { spellNumber } from '../../kit/presentation/why-not.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { findPresetPlacement, serverRegionsOf, THREE_REGION_PLACEMENT } from './placement.ts';

/** Whether each key is on N neighbours of a ring, and not on every server. */
const isRing = (protocol: Protocol, scenario: Scenario): boolean =>
  protocol.replicasOfKey !== undefined &&
  Number(parametersOf(protocol, scenario)['N']) < scenario.nodes;

/**
 * Returns the number of servers for a cluster in the “Three regions” placement. A ring is enlarged to a multiple of
 * three, so that the regions can alternate all the way round.
 */
export const clusterSizeForThreeRegions = (protocol: Protocol, scenario: Scenario): number =>
  isRing(protocol, scenario) ? 3 * Math.ceil(scenario.nodes / 3) : scenario.nodes;

/**
 * Explains how the “Three regions” placement has arranged a ring or a controller. Returns the empty string if there is
 * nothing to explain.
 */
export const explainThreeRegionAdjustment = (protocol: Protocol, scenario: Scenario): string => {
  if (findPresetPlacement(scenario) !== THREE_REGION_PLACEMENT) return '';
  const regions = serverRegionsOf(scenario);
  const { controller } = THREE_REGION_PLACEMENT;
  if (controller && regions.at(-1) === controller)
    return `The controller stores no data, so it has a fourth site, ${formatRegion(controller)}.`;
  if (!isRing(protocol, scenario)) return '';
  const ring = `The ring has ${spellNumber(scenario.nodes)} servers`;
  return regions.every((region, index) => region === regions.at(index - 3))
    ? `${ring}, so that any three neighbours are in three regions.`
    : `${ring}, and the regions do not take turns all the way round, so a key can have two replicas in one region.`;
};
