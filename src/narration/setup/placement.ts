import { isServerId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import { formatRegion, isPlaced, regionIndexOf } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  isWorldRegion,
  type Placement,
  type WorldRegion,
} from '../../sim/scenario/world-regions.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';

/** A placement that one click chooses. */
interface ReadyPlacement {
  readonly label: string;
  /** The regions that the servers fill, in order. */
  readonly servers: readonly WorldRegion[];
  /** The region of every second client. The others are in Virginia. */
  readonly abroad: WorldRegion;
}

/** The placements that the map offers. */
export const READY_PLACEMENTS: readonly ReadyPlacement[] = [
  { label: 'Two regions', servers: ['virginia', 'dublin'], abroad: 'dublin' },
  { label: 'Three regions', servers: ['virginia', 'dublin', 'california'], abroad: 'dublin' },
  {
    label: 'Around the world',
    servers: ['virginia', 'california', 'tokyo', 'pune', 'dublin', 'saopaulo', 'sydney'],
    abroad: 'tokyo',
  },
];

/** Spreads a scenario's nodes evenly. Servers that share a region have adjacent numbers, so they are neighbours on the stage. */
export const layOut = ({ abroad, servers }: ReadyPlacement, scenario: Scenario): Placement =>
  Object.fromEntries([
    ...serverIds(scenario).map((id, index) => [
      id,
      servers[Math.min(index, Math.floor((index * servers.length) / scenario.nodes))],
    ]),
    ...clientIds(scenario).map((id, index) => [id, index % 2 === 0 ? 'virginia' : abroad]),
  ]);

/** Returns the region of each initial server and client. It is empty unless the cluster is placed. */
export const placementOf = (scenario: Scenario): Placement =>
  Object.fromEntries(
    [...serverIds(scenario), ...clientIds(scenario)].flatMap((id) => {
      const { regions } = scenario;
      const name = regions?.placed && regions.names[regionIndexOf(regions, id)]?.name;
      return name && isWorldRegion(name) ? [[id, name]] : [];
    }),
  );

const serversOf = (placement: Placement): readonly WorldRegion[] =>
  Object.entries(placement).flatMap(([id, region]) => (isServerId(id) ? region : []));

/** Returns the ready placement that a scenario's servers have, if any. */
export const findReadyPlacement = (scenario: Scenario): ReadyPlacement | undefined =>
  READY_PLACEMENTS.find((ready) =>
    isSameValue(serversOf(layOut(ready, scenario)), serversOf(placementOf(scenario))),
  );

/** Says where the servers of a placed cluster are: `in two regions`. */
export const describePlacement = (scenario: Scenario): string => {
  const [first = 'regions', ...others] = new Set(serversOf(placementOf(scenario)));
  const few = [formatRegion(first), 'two regions', 'three regions'][others.length];
  return few && findReadyPlacement(scenario) !== READY_PLACEMENTS.at(-1)
    ? `in ${few}`
    : 'around the world';
};

/** Names the region of the only node that is elsewhere in another scenario: `n2 in Tokyo`. */
export const describeMove = (scenario: Scenario, other: Scenario): string | undefined => {
  if (!isPlaced(other) || scenario.nodes !== other.nodes) return undefined;
  const there = placementOf(other);
  const [moved, ...more] = Object.entries(placementOf(scenario)).filter(
    ([id, region]) => there[id] !== region,
  );
  return moved && more.length === 0 ? `${moved[0]} in ${formatRegion(moved[1])}` : undefined;
};

/** Whether a change of setup adds, changes or removes a placement. */
export const isNewPlacement = (before: Scenario, after: Scenario): boolean =>
  [before, after].some(isPlaced) && !isSameValue(before.regions, after.regions);
