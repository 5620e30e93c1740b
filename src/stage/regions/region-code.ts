import { labelBoxes } from './box-headings.ts';
import { cutBoxes } from './cut-boxes.ts';
import { dropNode } from './drop-node.ts';
import { planBoxes } from './plan-boxes.ts';
import { RegionBoxes } from './RegionBoxes.tsx';
import { turnWestLeft } from './region-groups.ts';
import { markRegions } from './region-marks.ts';

/**
 * The code that only a cluster with geographic regions needs. The stage loads it before drawing such a cluster, and
 * passes it to the scene.
 */
export const regionCode = {
  RegionBoxes,
  cutBoxes,
  dropNode,
  labelBoxes,
  markRegions,
  planBoxes,
  turnWestLeft,
};

export type RegionCode = typeof regionCode;
