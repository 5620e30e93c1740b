import type { SessionState } from '../../session/store.ts';
import { isWaitTab } from '../../session/view/wait-tab.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Box } from '../layout/geometry.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { type RegionBox, regionNameBoxOf } from './plan-boxes.ts';
import { listRoundTrips, type RegionRoundTripLabel } from './round-trips.ts';
import { type RegionLossStatus, regionLossStatusOf } from './shown-region.ts';

/** The text on and between the regions' boxes, as plain data. */
export interface RegionLabels {
  /** For each region in order, whether all its servers are destroyed or down, or null. */
  readonly losses: readonly (RegionLossStatus | null)[];
  /** The servers of lost regions. They show no role, since their region's box reports the loss. */
  readonly lostServers: readonly NodeId[];
  readonly trips: readonly RegionRoundTripLabel[];
  /** The boxes of all this text, which other labels avoid. */
  readonly texts: readonly Box[];
}

/**
 * Returns the regions' text for the current moment. Round-trip times are omitted while the side view shows a request's
 * wait, which puts its own times on the links, unless a question hides those.
 */
export const layoutRegionLabels = (
  state: SessionState,
  regions: readonly RegionBox[],
  isAsking: boolean,
): RegionLabels | null => {
  const { run, sideView } = state;
  const view = stageViewModelOf(state);
  if (run === null || view === null) return null;
  const losses = regions.map((region) => regionLossStatusOf(region, view, run.scenario));
  const lost = regions.filter((_, index) => losses[index]);
  const isFootFree = view.sideStatuses.length === 1 && view.sideStatuses[0]?.able === true;
  const trips =
    isWaitTab(sideView) && !isAsking ? [] : listRoundTrips(run, regions, lost, isFootFree);
  return {
    losses,
    trips,
    lostServers: lost.flatMap(({ servers }) => servers),
    texts: [...regions.map(regionNameBoxOf), ...trips.map(({ box }) => box)],
  };
};
