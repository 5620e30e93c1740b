import { labelRegionBoxes } from './box-headings.ts';
import { partitionRegionBoxes } from './cut-boxes.ts';
import { handleNodeDropInRegion } from './drop-node.ts';
import { planRegionBoxes } from './plan-boxes.ts';
import { RegionBoxes } from './RegionBoxes.tsx';
import { orderRingWestToEast } from './region-groups.ts';
import { layoutRegionLabels } from './region-marks.ts';

/**
 * The code that only a cluster with geographic regions needs. The stage loads it before drawing such a cluster, and
 * passes it to the scene.
 */
export const lazyRegionModule = {
  RegionBoxes,
  partitionRegionBoxes,
  handleNodeDropInRegion,
  labelRegionBoxes,
  layoutRegionLabels,
  planRegionBoxes,
  orderRingWestToEast,
};

export type LazyRegionModule = typeof lazyRegionModule;
