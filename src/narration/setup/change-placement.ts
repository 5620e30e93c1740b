import { freePlayOf, isFreePlay } from '../../protocols/free-play.ts';
import { shortTimeoutsOf, slownessOf } from '../../scenario/timeout-notices.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPlaced, latencyByRegion, type Regions } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { regionsFor } from '../../sim/scenario/world-regions.ts';
import { clientSettingsOf, parametersOf, serverIds } from '../../sim/world/nodes.ts';
import { findPresetPlacement, regionPlacementOf, spreadNodesOverRegions } from './placement.ts';
import type { ScenarioChanges } from './rebase.ts';
import { changeSetup } from './setup.ts';
import {
  clientTimeoutScaleOf,
  hasManualTimeouts,
  scaledTimeoutsChange,
  scaledTimeoutValuesOf,
  timeoutScaleOf,
} from './timeouts.ts';

/** The largest cluster that can be given regions. The stage has no room to label the regions of more servers. */
const MAX_PLACED_SERVERS = 9;

/** The value of `regions` for a cluster without regions. */
export const NO_REGIONS_SETTING: Regions = { names: [], latencyMicros: [] };

/**
 * Whether the user can assign a cluster's nodes to regions. It is not possible in a story, whose times would not suit
 * other distances.
 */
export const supportsRegionPlacement = (protocol: Protocol, scenario: Scenario): boolean =>
  isFreePlay(scenario) &&
  protocol.scenarios.length > 0 &&
  protocol.regionsParameter === undefined &&
  scenario.nodes > 1 &&
  scenario.nodes <= MAX_PLACED_SERVERS;

/**
 * Returns the regions for a cluster whose size has changed. A predefined placement is laid out again. In a custom one,
 * the nodes stay where they are.
 */
const resizePlacement = (protocol: Protocol, before: Scenario, after: Scenario): Regions => {
  if (!supportsRegionPlacement(protocol, after)) return NO_REGIONS_SETTING;
  const ready = findPresetPlacement(before);
  const servers = Object.entries(
    ready ? spreadNodesOverRegions(protocol, ready, after) : {},
  ).filter(([id]) => isServerId(id));
  return regionsFor({ ...regionPlacementOf(after), ...Object.fromEntries(servers) });
};

/** Makes each client prefer its nearest server. Without regions, each prefers the server that it does in free play. */
export const assignClientsToNearestServers = (
  protocol: Protocol,
  scenario: Scenario,
): Scenario['clients'] => {
  const { clients, regions } = scenario;
  return clients.map((client, index) => {
    const distance = (id: string): number =>
      (regions && latencyByRegion(regions, `c${index + 1}`, id)?.[0]) ?? 0;
    const prefers = regions
      ? serverIds(scenario).toSorted((a, b) => distance(a) - distance(b))[0]
      : freePlayOf(protocol).scenario.clients[index]?.prefers;
    return prefers ? { ...client, prefers } : client;
  });
};

/**
 * Scales the timeouts to suit new distances. Manual timeouts are kept, and so are server timeouts that the user has
 * set, if they are long enough.
 */
export const scaleTimeoutsToDistances = (
  protocol: Protocol,
  before: Scenario,
  after: Scenario,
): Scenario => {
  if (hasManualTimeouts(protocol, after)) return after;
  const [old, fresh] = [timeoutScaleOf(protocol, before), Math.ceil(slownessOf(protocol, after))];
  const values = parametersOf(protocol, after);
  const hasOwn = Object.entries(scaledTimeoutValuesOf(protocol, old)).some(
    ([name, value]) => values[name] !== value,
  );
  const scaled = scaledTimeoutsChange(protocol, after, fresh);
  // Scale the clients' present timeout and not the default, because a pair of compared clusters has a client timeout of
  // its own.
  const timeoutMicros = Math.round(
    (clientSettingsOf(protocol, after).timeoutMicros *
      clientTimeoutScaleOf(protocol, after, fresh)) /
      clientTimeoutScaleOf(protocol, before, old),
  );
  const clientSettings = { ...scaled.clientSettings, ...(!hasOwn && { timeoutMicros }) };
  const kept = changeSetup(protocol, after, { clientSettings });
  return hasOwn && shortTimeoutsOf(protocol, kept).every(({ isAdvisory }) => isAdvisory)
    ? kept
    : changeSetup(protocol, after, { ...scaled, clientSettings });
};

/**
 * Like `changeSetup`, but in free play it also adapts the regions to a new size, and the clients and timeouts to new
 * regions.
 */
export const changeSetupWithRegions = (
  protocol: Protocol,
  before: Scenario,
  changes: ScenarioChanges,
): Scenario => {
  const changed = changeSetup(protocol, before, changes);
  if (![before, changed].some((each) => isPlaced(each) && supportsRegionPlacement(protocol, each)))
    return changed;
  const after =
    changes.regions === undefined && changed.nodes !== before.nodes
      ? changeSetup(protocol, changed, { regions: resizePlacement(protocol, before, changed) })
      : changed;
  if (isSameValue(after.regions, before.regions)) return after;
  return scaleTimeoutsToDistances(
    protocol,
    before,
    changeSetup(protocol, after, { clients: assignClientsToNearestServers(protocol, after) }),
  );
};
