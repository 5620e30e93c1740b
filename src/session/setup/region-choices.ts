import {
  clusterSizeForThreeRegions,
  countReplicas,
  findLeaderRegion,
  findPresetPlacement,
  leaderRegionOf,
  NO_REGIONS_SETTING,
  PRESET_PLACEMENTS,
  type ScenarioChanges,
  scenarioForRegionPlacement,
  serverRegionsOf,
  spreadNodesOverRegions,
  THREE_REGION_PLACEMENT,
  withLeaderInRegion,
} from '../../narration/setup.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { formatRegion } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';

/** A button beside the map. */
export interface RegionChoice {
  readonly label: string;
  readonly isChosen: boolean;
  /** Computes the changes of setup for this choice. It simulates elections, so call it only on a click. */
  readonly findChanges: () => ScenarioChanges;
}

/** Returns the change that adopts a scenario's placement with its first leader. */
export const placementChangesOf = ({
  regions = NO_REGIONS_SETTING,
  seed,
}: Scenario): ScenarioChanges => ({
  regions,
  seed,
});

/**
 * Lists the choices of regions: "No regions", and then each predefined placement that is distinct at the scenario's
 * size. Each keeps the leader's current region if it includes that region.
 */
export const regionChoicesOf = (
  protocol: Protocol,
  scenario: Scenario,
): readonly RegionChoice[] => [
  {
    label: 'No regions',
    isChosen: !scenario.regions,
    findChanges: () => ({ regions: NO_REGIONS_SETTING }),
  },
  ...PRESET_PLACEMENTS.map((ready) => {
    const nodes =
      ready === THREE_REGION_PLACEMENT
        ? clusterSizeForThreeRegions(protocol, scenario)
        : scenario.nodes;
    return {
      nodes,
      ready,
      placement: spreadNodesOverRegions(protocol, ready, { ...scenario, nodes }),
    };
  })
    .filter(({ placement }, index, all) => !isSameValue(placement, all[index - 1]?.placement))
    .map(({ nodes, placement, ready }) => ({
      label: ready.label,
      isChosen: ready === findPresetPlacement(scenario),
      findChanges: () => {
        const region = findLeaderRegion(placement, leaderRegionOf(protocol, scenario));
        return {
          ...placementChangesOf(scenarioForRegionPlacement(protocol, scenario, placement, region)),
          ...(nodes !== scenario.nodes && { nodes }),
        };
      },
    })),
];

/** Lists the regions that the first leader can be in. `chosen` is the name of its current region. */
export const leaderChoicesOf = (
  protocol: Protocol,
  scenario: Scenario,
  chosen?: string,
): readonly RegionChoice[] =>
  WORLD_REGIONS.filter((region) =>
    serverRegionsOf(scenario).slice(0, countReplicas(scenario)).includes(region),
  ).map((region) => ({
    label: formatRegion(region),
    isChosen: formatRegion(region) === chosen,
    findChanges: () => placementChangesOf(withLeaderInRegion(protocol, scenario, region)),
  }));
