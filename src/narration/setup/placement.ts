import { isServerId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { formatRegion, isPlaced, regionIndexOf } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  isWorldRegion,
  type RegionPlacement,
  type WorldRegion,
} from '../../sim/scenario/world-regions.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';

/** A predefined placement (an assignment of nodes to regions) that the user chooses with one click. */
interface ReadyPlacement {
  readonly label: string;
  /** The regions that the servers fill, in order. */
  readonly servers: readonly WorldRegion[];
  /** The region of every second client. The others are in Virginia. */
  readonly abroad: WorldRegion;
  /** An extra region for a controller, which would otherwise take a region that then has no replica. */
  readonly controller?: WorldRegion;
}

/** All regions, in an order in which each is near the next. */
const WORLD_TOUR: readonly WorldRegion[] = [
  'virginia',
  'california',
  'tokyo',
  'pune',
  'dublin',
  'saopaulo',
  'sydney',
];

/** The placement that is meant to survive the loss of any one region. */
export const THREE_REGION_PLACEMENT: ReadyPlacement = {
  label: 'Three regions',
  servers: ['virginia', 'dublin', 'california'],
  abroad: 'dublin',
  controller: 'saopaulo',
};

/** The placements that the map offers. */
export const PRESET_PLACEMENTS: readonly ReadyPlacement[] = [
  { label: 'One region', servers: ['virginia'], abroad: 'virginia' },
  { label: 'Two regions', servers: ['virginia', 'dublin'], abroad: 'dublin' },
  THREE_REGION_PLACEMENT,
  { label: 'Around the world', servers: WORLD_TOUR, abroad: 'tokyo' },
];

const spreadEvenly = ({ servers }: ReadyPlacement, nodes: number): readonly WorldRegion[] =>
  Array.from(
    { length: nodes },
    (_, index) => servers[Math.min(index, Math.floor((index * servers.length) / nodes))] ?? [],
  ).flat();

/** Counts the servers that store data. A controller is the last server, and stores none. */
export const countReplicas = ({ nodes, parameters }: Scenario): number =>
  nodes - Number(parameters?.['failover'] === 'controller');

const spreadServers = (ready: ReadyPlacement, scenario: Scenario): readonly WorldRegion[] => {
  const count = countReplicas(scenario);
  return ready.controller && count < scenario.nodes && count >= ready.servers.length
    ? [...spreadEvenly(ready, count), ready.controller]
    : spreadEvenly(ready, scenario.nodes);
};

/**
 * Decides which server gets which of the `grouped` regions. Servers that share a region normally get adjacent numbers,
 * so that they are neighbours on the stage. If neighbours store the same keys, the regions alternate instead, so that
 * no key is in only one region.
 */
const arrange = (
  { replicasOfKey }: Protocol,
  grouped: readonly WorldRegion[],
): readonly WorldRegion[] =>
  grouped
    .map((region, index) => ({ region, turn: replicasOfKey ? index - grouped.indexOf(region) : 0 }))
    .sort((one, other) => one.turn - other.turn)
    .map(({ region }) => region);

/** Returns a scenario's placement with n1, n2 and so on in these regions. */
export const withServersInRegions = (
  regions: readonly WorldRegion[],
  scenario: Scenario,
): RegionPlacement => ({
  ...Object.fromEntries(regions.map((region, index) => [`n${index + 1}`, region])),
  ...Object.fromEntries(
    Object.entries(regionPlacementOf(scenario)).filter(([id]) => !isServerId(id)),
  ),
});

/** Returns a placement that spreads a scenario's nodes evenly over the regions of a predefined placement. */
export const spreadNodesOverRegions = (
  protocol: Protocol,
  ready: ReadyPlacement,
  scenario: Scenario,
): RegionPlacement => ({
  ...withServersInRegions(arrange(protocol, spreadServers(ready, scenario)), scenario),
  ...Object.fromEntries(
    clientIds(scenario).map((id, index) => [id, index % 2 === 0 ? 'virginia' : ready.abroad]),
  ),
});

/** Returns a predefined placement for `nodes` servers and one client, c1. n1 and c1 are in Virginia. */
export const applyPresetPlacement = (ready: ReadyPlacement, nodes: number): RegionPlacement => ({
  ...Object.fromEntries(
    spreadEvenly(ready, nodes).map((region, index) => [`n${index + 1}`, region]),
  ),
  c1: 'virginia',
});

/**
 * Returns the region of each initial server and client. It is empty unless the cluster is placed in the map's regions.
 */
export const regionPlacementOf = (scenario: Scenario): RegionPlacement =>
  Object.fromEntries(
    [...serverIds(scenario), ...clientIds(scenario)].flatMap((id) => {
      const { regions } = scenario;
      const name = regions?.placed && regions.names[regionIndexOf(regions, id)]?.name;
      return name && isWorldRegion(name) ? [[id, name]] : [];
    }),
  );

/** Returns the regions of n1, n2 and so on. */
export const serverRegionsOf = (scenario: Scenario): readonly WorldRegion[] =>
  Object.entries(regionPlacementOf(scenario)).flatMap(([id, region]) =>
    isServerId(id) ? region : [],
  );

/** Whether every server is in one of the map's regions. */
export const areServersInMapRegions = (scenario: Scenario): boolean =>
  serverRegionsOf(scenario).length === scenario.nodes;

const hasServersIn = (scenario: Scenario, regions: readonly WorldRegion[]): boolean =>
  isSameValue(serverRegionsOf(scenario).toSorted(), regions.toSorted());

/**
 * Whether two placements differ at most in the servers' names: they have equally many servers in each region, and each
 * client in the same region.
 */
export const isEquivalentPlacement = (one: Scenario, other: Scenario): boolean =>
  hasServersIn(one, serverRegionsOf(other)) &&
  isSameValue(withServersInRegions([], one), withServersInRegions([], other));

/** Returns the predefined placement that has as many servers in each region as a scenario, if any. */
export const findPresetPlacement = (scenario: Scenario): ReadyPlacement | undefined =>
  PRESET_PLACEMENTS.find((ready) => hasServersIn(scenario, spreadServers(ready, scenario)));

/**
 * Returns the placement of the `other` scenario, adapted to `protocol`. If `own` already has as many servers in each
 * region, its servers keep their regions.
 */
export const copyPlacementFromScenario = (
  protocol: Protocol,
  own: Scenario,
  other: Scenario,
): RegionPlacement => {
  const regions = serverRegionsOf(other);
  if (hasServersIn(own, regions)) return withServersInRegions(serverRegionsOf(own), other);
  const order = [...(findPresetPlacement(other)?.servers ?? []), ...WORLD_TOUR];
  const grouped = regions.toSorted((a, b) => order.indexOf(a) - order.indexOf(b));
  return withServersInRegions(arrange(protocol, grouped), other);
};

/**
 * Returns the region for the first leader: `wanted` if that has a server, or else the first region of `WORLD_TOUR` that
 * has one, which is usually Virginia.
 */
export const findLeaderRegion = (
  placement: RegionPlacement,
  wanted?: WorldRegion,
): WorldRegion | undefined =>
  [wanted, ...WORLD_TOUR].find((region) =>
    Object.keys(placement).some((id) => isServerId(id) && placement[id] === region),
  );

/** Says where the servers of a placed cluster are: `in two regions`. */
export const describePlacement = (scenario: Scenario): string => {
  const [first = 'regions', ...others] = new Set(serverRegionsOf(scenario));
  const few = [formatRegion(first), 'two regions', 'three regions'][others.length];
  const ready = findPresetPlacement(scenario);
  if (ready === THREE_REGION_PLACEMENT && !few) return 'in three regions and a fourth site';
  return few && ready !== PRESET_PLACEMENTS.at(-1) ? `in ${few}` : 'around the world';
};

/**
 * If exactly one node is in a different region in the `other` scenario, names it with its region in `scenario`: `n2 in
 * Tokyo`.
 */
export const describeMovedNodeRegion = (
  scenario: Scenario,
  other: Scenario,
): string | undefined => {
  if (!isPlaced(other) || scenario.nodes !== other.nodes) return undefined;
  const there = regionPlacementOf(other);
  const [moved, ...more] = Object.entries(regionPlacementOf(scenario)).filter(
    ([id, region]) => there[id] !== region,
  );
  return moved && more.length === 0 ? `${moved[0]} in ${formatRegion(moved[1])}` : undefined;
};

/** Whether a change of setup adds, changes or removes a placement. */
export const changesPlacement = (before: Scenario, after: Scenario): boolean =>
  [before, after].some(isPlaced) && !isSameValue(before.regions, after.regions);
