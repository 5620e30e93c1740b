import { findDestroyedRegion } from '../../narration/text.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { ZoneOutline } from '../partitions/boundaries.ts';
import type { StageViewModel } from '../stage-view.ts';
import type { RegionBox } from './plan-boxes.ts';

/** A region's box as it is drawn now. */
export interface ShownRegion extends RegionBox {
  readonly outline: ZoneOutline;
  /** The index of the region's side of the partition, or -1 if it has only clients, and they reach no server. */
  readonly side: number;
  readonly isCutOff: boolean;
}

/** Why a region has no running server. */
export type RegionLossStatus = 'destroyed' | 'down';

/**
 * Returns how a region was lost, or null if it was not. The crash of a region's only server does not count as losing
 * the region.
 */
export const regionLossStatusOf = (
  { servers }: RegionBox,
  { nodes }: StageViewModel,
  scenario: Scenario,
): RegionLossStatus | null => {
  const own = servers.map((id) => nodes.get(id));
  if (own.length > 0 && own.every((node) => node?.isDestroyed))
    return own.length > 1 || findDestroyedRegion(scenario, servers) ? 'destroyed' : null;
  return own.length > 1 && own.every((node) => node?.status === 'down' && !node.isDestroyed)
    ? 'down'
    : null;
};
