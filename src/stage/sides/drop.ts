import type { PartitionSideTarget } from '../../session/network/change-side.ts';
import { type Box, distanceToBox, type Point } from '../layout/geometry.ts';
import { gapBetween, type PerSide } from './areas.ts';

/** A client that is dropped within this distance of the gap between the sides is connected to both. */
const GAP_REACH = 14;

/** Returns the side of a partition on which a node is dropped, or `both` for a client on the gap. */
export const partitionSideAtPoint = (
  areas: PerSide<Box>,
  point: Point,
  isClient: boolean,
): PartitionSideTarget => {
  if (isClient && distanceToBox(point, gapBetween(areas)) <= GAP_REACH) return 'both';
  return distanceToBox(point, areas[0]) <= distanceToBox(point, areas[1]) ? 0 : 1;
};
