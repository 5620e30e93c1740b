import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { type Placement, regionsFor, type WorldRegion } from '../../sim/scenario/world-regions.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';
import { currentLeader, type LeadingNode } from '../cluster/leader.ts';
import { changePlacedSetup } from './change-placement.ts';
import { changeSetup, setupOf } from './setup.ts';
import { hasManualTimeouts, openingMicrosOf } from './timeouts.ts';

/** Names alone decide nearly every election, so few seeds are ever tried. */
const MAX_SEEDS = 12;
const SEED_COUNT = 2 ** 32;

/** Returns the server that leads when free play opens in a setup, or null. It runs the setup until then. */
export const firstLeaderOf = (protocol: Protocol, scenario: Scenario): LeadingNode | null => {
  const run = Run.start(protocol, setupOf(scenario), { monitors: false });
  run.advanceTo(Math.min(openingMicrosOf(protocol, scenario), scenario.untilMicros));
  return currentLeader(run);
};

/** Shifts the servers' names round, until `leader` is the first server of a region. Neighbours stay neighbours. */
const rotate = (
  placement: Placement,
  servers: readonly NodeId[],
  leader: NodeId,
  region: WorldRegion,
): Placement => {
  const regions = servers.flatMap((id) => placement[id] ?? []);
  const start = regions.findIndex(
    (each, index) => each === region && regions.at(index - 1) !== region,
  );
  const shift = start - servers.indexOf(leader);
  const moved = [...regions.slice(shift), ...regions.slice(0, shift)];
  return {
    ...placement,
    ...Object.fromEntries(servers.map((id, index) => [id, moved[index] ?? region])),
  };
};

/**
 * Returns free play with a size, clients, regions and timeouts that follow a placement, which names n1… and c1… without gaps.
 * If `leaderRegion` has a server, the first leader is there. The servers keep their names if it already is. Otherwise the names
 * are rotated, and if that fails, the next seeds are tried. Throws a `ScenarioError` if the protocol cannot run at that size.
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
  const servers = serverIds(sized);
  const place = (regions: Placement, seed: number): Scenario => {
    // Equal placements must give equal scenarios, whatever the order of their keys.
    const ordered = [...servers, ...clientIds(sized)].map((id) => [id, regions[id]]);
    return changePlacedSetup(protocol, sized, {
      regions: regionsFor(Object.fromEntries(ordered)),
      seed,
    });
  };
  const plain = place(placement, base.seed);
  const leaderRegions = new Set(servers.map((id) => placement[id]));
  if (!leaderRegion || !leaderRegions.has(leaderRegion) || leaderRegions.size === 1) return plain;
  for (let attempt = 0; attempt < MAX_SEEDS; attempt++) {
    const seed = (base.seed + attempt) % SEED_COUNT;
    const named = place(placement, seed);
    const leader = firstLeaderOf(protocol, named)?.id;
    if (leader === undefined) {
      if (protocol.needsLeader && !hasManualTimeouts(protocol, named)) continue;
      break;
    }
    if (placement[leader] === leaderRegion) return named;
    const rotated = rotate(placement, servers, leader, leaderRegion);
    const renamed = place(rotated, seed);
    if (rotated[firstLeaderOf(protocol, renamed)?.id ?? ''] === leaderRegion) return renamed;
  }
  return plain;
};
