import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Placement, regionsFor, type WorldRegion } from '../../sim/scenario/world-regions.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';
import { changePlacedSetup, followRegions, offersPlacement } from './change-placement.ts';
import { firstLeaderOf } from './first-leader.ts';
import { countReplicas, placementOf, serverRegionsOf, withServersIn } from './placement.ts';
import type { ScenarioChanges } from './rebase.ts';
import { changeSetup, findSetupProblem } from './setup.ts';
import { hasManualTimeouts, scaleTimeouts } from './timeouts.ts';

/*
 * No field stores the first leader's region. It follows from the servers' names and the seed, which are chosen here,
 * so links carry it and protocols know nothing of it.
 */

/** Names alone decide nearly every election, so few seeds are ever tried. */
const MAX_SEEDS = 12;
const SEED_COUNT = 2 ** 32;

/** Manual timeouts elect nobody, so the choice of leader is the one that automatic timeouts would make. */
const chosenLeaderOf = (protocol: Protocol, scenario: Scenario): NodeId | undefined =>
  firstLeaderOf(
    protocol,
    hasManualTimeouts(protocol, scenario)
      ? { ...scenario, ...scaleTimeouts(protocol, scenario) }
      : scenario,
  )?.id;

/** Returns the region of the first leader, if the cluster is placed and has one. */
export const leaderRegionOf = (protocol: Protocol, scenario: Scenario): WorldRegion | undefined =>
  isPlaced(scenario) ? placementOf(scenario)[chosenLeaderOf(protocol, scenario) ?? ''] : undefined;

/** Lists the ways to shift the servers' names round, so that neighbours stay neighbours and a controller stays. In the first, `leader` begins a region. */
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
    const rotated = { ...scenario, regions: regionsFor(withServersIn(moved, scenario)) };
    return { ...rotated, clients: followRegions(protocol, rotated) };
  });
};

const seedsFrom = (scenario: Scenario): readonly Scenario[] =>
  Array.from({ length: MAX_SEEDS }, (_, offset) => ({
    ...scenario,
    seed: (scenario.seed + offset) % SEED_COUNT,
  }));

/**
 * Puts the first leader of a placed cluster in a region that has a server. Nothing changes if it already is there.
 * Otherwise the servers' names are rotated, and if that fails, the next seeds are tried.
 */
export const withLeaderIn = (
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
    if (placementOf(seeded)[leader] === region) return seeded;
    const rotated = listRotations(protocol, seeded, leader, region).find(
      (each) => leaderRegionOf(protocol, each) === region,
    );
    if (rotated) return rotated;
  }
  return scenario;
};

/**
 * Returns free play with a size, clients, regions and timeouts that follow a placement, which names n1… and c1… without gaps.
 * `leaderRegion` may rename the servers, as in `withLeaderIn`. Throws a `ScenarioError` if the protocol cannot run at that size.
 */
export const placeScenario = (
  protocol: Protocol,
  base: Scenario,
  placement: Placement,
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
  return withLeaderIn(protocol, changePlacedSetup(protocol, sized, { regions }), leaderRegion);
};

/** Moves one node. The first leader stays in its region unless it is that node, and the servers keep their names if a seed allows it. */
export const moveNode = (
  protocol: Protocol,
  scenario: Scenario,
  id: NodeId,
  region: WorldRegion,
): Scenario => {
  const placement = { ...placementOf(scenario), [id]: region };
  const moved = placeScenario(protocol, scenario, placement);
  const wanted = placement[chosenLeaderOf(protocol, scenario) ?? ''];
  if (wanted === undefined) return moved;
  return (
    seedsFrom(moved).find((each) => leaderRegionOf(protocol, each) === wanted) ??
    withLeaderIn(protocol, moved, wanted)
  );
};

/** Like `changePlacedSetup`, and the first leader stays in its region. A change that names the regions has chosen its leader already. */
export const changeKeepingLeader = (
  protocol: Protocol,
  before: Scenario,
  changes: ScenarioChanges,
): Scenario => {
  const after = changePlacedSetup(protocol, before, changes);
  if (!isPlaced(after) || !offersPlacement(protocol, after)) return after;
  if (changes.regions || findSetupProblem(protocol, after)) return after;
  const region = leaderRegionOf(protocol, before);
  if (region === undefined || serverRegionsOf(after).includes(region))
    return withLeaderIn(protocol, after, region);
  // A smaller cluster gives up another region instead.
  const placement = { ...placementOf(after), [`n${after.nodes}`]: region };
  return placeScenario(protocol, after, placement, region);
};
