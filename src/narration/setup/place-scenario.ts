import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  type RegionPlacement,
  regionsFor,
  type WorldRegion,
} from '../../sim/scenario/world-regions.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';
import {
  assignClientsToNearestServers,
  changeSetupWithRegions,
  supportsRegionPlacement,
} from './change-placement.ts';
import { firstLeaderOf } from './first-leader.ts';
import {
  countReplicas,
  regionPlacementOf,
  serverRegionsOf,
  withServersInRegions,
} from './placement.ts';
import type { ScenarioChanges } from './rebase.ts';
import { changeSetup, findSetupProblem } from './setup.ts';
import { hasManualTimeouts, scaledTimeoutsChange } from './timeouts.ts';

/*
 * No field of a scenario stores the first leader's region. It follows from the servers' names and the seed, which this
 * file chooses. So share links preserve it, and protocols need not know about it.
 */

/**
 * The most seeds to try for putting the leader in a region. Renaming the servers decides nearly every election, so few
 * seeds are ever tried.
 */
const MAX_SEEDS = 12;
const SEED_COUNT = 2 ** 32;

/**
 * Returns a scenario's first leader. Manual timeouts elect nobody, so in that case it is the leader that automatic
 * timeouts would elect.
 */
const chosenLeaderOf = (protocol: Protocol, scenario: Scenario): NodeId | undefined =>
  firstLeaderOf(
    protocol,
    hasManualTimeouts(protocol, scenario)
      ? { ...scenario, ...scaledTimeoutsChange(protocol, scenario) }
      : scenario,
  )?.id;

/** Returns the region of the first leader, if the cluster has regions and a leader. */
export const leaderRegionOf = (protocol: Protocol, scenario: Scenario): WorldRegion | undefined =>
  isPlaced(scenario)
    ? regionPlacementOf(scenario)[chosenLeaderOf(protocol, scenario) ?? '']
    : undefined;

/**
 * Lists the scenarios that result from rotating the servers' regions, so that neighbours stay neighbours and a
 * controller stays in place. In the first, `leader` is the first server of `region`.
 */
const listRotations = (
  protocol: Protocol,
  scenario: Scenario,
  leader: NodeId,
  region: WorldRegion,
): readonly Scenario[] => {
  const all = serverRegionsOf(scenario);
  const regions = all.slice(0, countReplicas(scenario));
  const start = regions.findIndex(
    (each, index) => each === region && regions.at(index - 1) !== region,
  );
  return regions.map((_, offset) => {
    const shift = (start + offset - serverIds(scenario).indexOf(leader)) % regions.length;
    const moved = [
      ...regions.slice(shift),
      ...regions.slice(0, shift),
      ...all.slice(regions.length),
    ];
    const rotated = { ...scenario, regions: regionsFor(withServersInRegions(moved, scenario)) };
    return { ...rotated, clients: assignClientsToNearestServers(protocol, rotated) };
  });
};

const seedsFrom = (scenario: Scenario): readonly Scenario[] =>
  Array.from({ length: MAX_SEEDS }, (_, offset) => ({
    ...scenario,
    seed: (scenario.seed + offset) % SEED_COUNT,
  }));

/**
 * Puts the first leader in `region`, provided that the region has a server. Nothing changes if the leader is already
 * there. Otherwise the servers' names are rotated, and if that fails, the next seeds are tried.
 */
export const withLeaderInRegion = (
  protocol: Protocol,
  scenario: Scenario,
  region: WorldRegion | undefined,
): Scenario => {
  const regions = new Set(serverRegionsOf(scenario).slice(0, countReplicas(scenario)));
  if (!region || !regions.has(region) || regions.size === 1) return scenario;
  for (const seeded of seedsFrom(scenario)) {
    const leader = chosenLeaderOf(protocol, seeded);
    if (leader === undefined) {
      if (protocol.needsLeader) continue;
      break;
    }
    if (regionPlacementOf(seeded)[leader] === region) return seeded;
    const rotated = listRotations(protocol, seeded, leader, region).find(
      (each) => leaderRegionOf(protocol, each) === region,
    );
    if (rotated) return rotated;
  }
  return scenario;
};

/**
 * Returns a free-play scenario whose size, clients, regions and timeouts follow a placement (the region of each node).
 * The placement must name n1… and c1… without gaps. Passing `leaderRegion` may rename the servers, as in
 * `withLeaderInRegion`.
 * @throws ScenarioError if the protocol cannot run at that size
 */
export const scenarioForRegionPlacement = (
  protocol: Protocol,
  base: Scenario,
  placement: RegionPlacement,
  leaderRegion?: WorldRegion,
): Scenario => {
  const ids = Object.keys(placement);
  const nodes = ids.filter(isServerId).length;
  const clients = Array.from(
    { length: ids.length - nodes },
    (_, index) => base.clients[index] ?? {},
  );
  const sized = changeSetup(protocol, base, { clients, nodes });
  // Equal placements must give equal scenarios, whatever the order of their keys.
  const ordered = [...serverIds(sized), ...clientIds(sized)].map((id) => [id, placement[id]]);
  const regions = regionsFor(Object.fromEntries(ordered));
  return withLeaderInRegion(
    protocol,
    changeSetupWithRegions(protocol, sized, { regions }),
    leaderRegion,
  );
};

/**
 * Moves one node to a region. The first leader stays in its region unless it is the node being moved, and the servers
 * keep their names if some seed allows that.
 */
export const moveNodeToRegion = (
  protocol: Protocol,
  scenario: Scenario,
  id: NodeId,
  region: WorldRegion,
): Scenario => {
  const placement = { ...regionPlacementOf(scenario), [id]: region };
  const moved = scenarioForRegionPlacement(protocol, scenario, placement);
  const wanted = placement[chosenLeaderOf(protocol, scenario) ?? ''];
  if (wanted === undefined) return moved;
  return (
    seedsFrom(moved).find((each) => leaderRegionOf(protocol, each) === wanted) ??
    withLeaderInRegion(protocol, moved, wanted)
  );
};

/**
 * Like `changeSetupWithRegions`, but also keeps the first leader in its region. It does not if `changes` sets the regions,
 * since such a change has already chosen its leader.
 */
export const changeSetupKeepingLeaderRegion = (
  protocol: Protocol,
  before: Scenario,
  changes: ScenarioChanges,
): Scenario => {
  const after = changeSetupWithRegions(protocol, before, changes);
  if (!isPlaced(after) || !supportsRegionPlacement(protocol, after)) return after;
  if (changes.regions || findSetupProblem(protocol, after)) return after;
  const region = leaderRegionOf(protocol, before);
  if (region === undefined || serverRegionsOf(after).includes(region))
    return withLeaderInRegion(protocol, after, region);
  // Shrinking the cluster has removed the leader's region, so move the last server there and give up another region
  // instead.
  const placement = { ...regionPlacementOf(after), [`n${after.nodes}`]: region };
  return scenarioForRegionPlacement(protocol, after, placement, region);
};
