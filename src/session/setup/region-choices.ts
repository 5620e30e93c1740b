import {
  findReadyPlacement,
  layOut,
  NO_REGIONS,
  placementOf,
  READY_PLACEMENTS,
  type ScenarioChanges,
} from '../../narration/setup.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { regionsFor, type WorldRegion } from '../../sim/scenario/world-regions.ts';

/** A button above the map. */
interface RegionChoice {
  readonly label: string;
  readonly isChosen: boolean;
  readonly changes: ScenarioChanges;
}

/** Lists the ready placements that differ at a scenario's size, after the choice of none. */
export const regionChoicesOf = (scenario: Scenario): readonly RegionChoice[] => [
  { label: 'No regions', isChosen: !scenario.regions, changes: { regions: NO_REGIONS } },
  ...READY_PLACEMENTS.map((ready) => ({
    label: ready.label,
    isChosen: ready === findReadyPlacement(scenario),
    changes: { regions: regionsFor(layOut(ready, scenario)) },
  })).filter(({ changes }, index, all) => !isSameValue(changes, all[index - 1]?.changes)),
];

/** Returns the change that moves one node of a placed cluster. */
export const moveNode = (scenario: Scenario, id: NodeId, region: WorldRegion): ScenarioChanges => ({
  regions: regionsFor({ ...placementOf(scenario), [id]: region }),
});
