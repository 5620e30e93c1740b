import { type Box, convexHull, isBoxClearOfPolygon, type Point } from '../layout/geometry.ts';
import { type NodeMetrics, nodeMetrics } from '../layout/node-metrics.ts';
import { type RowSlot, rowSlotBox, serverBoxesAt } from '../layout/row-slots.ts';
import type { PerSide } from './areas.ts';
import type { SideHeadingBox } from './headings.ts';

/** A slot for a server: the centre of its disc, and the room for its row of chips. */
export interface ServerSlot {
  readonly point: Point;
  /** The room for the server's row and role. If absent, the role is above the disc and the row below it. */
  readonly rowSlot?: RowSlot;
}

/** The layout of one side of a partition: its rectangle, its heading and its servers' slots in clockwise order. */
export interface PartitionSideLayout {
  readonly area: Box;
  readonly heading: SideHeadingBox;
  readonly slots: readonly ServerSlot[];
}

/**
 * A candidate layout for both sides of a partition. A clearer layout has a lower `cost`, and `build` is called only if
 * the cost lets it win.
 */
export interface PartitionLayoutCandidate {
  readonly metrics: NodeMetrics;
  readonly cost: number;
  readonly build: () => PerSide<PartitionSideLayout>;
}

/** The margin inside a side's rectangle. */
export const SIDE_PADDING = 6;

/** The disc sizes to try, each with the cost that it adds to a layout. */
export const DISC_SIZES: readonly (readonly [NodeMetrics, cost: number])[] = [
  [nodeMetrics('full', 36), 0],
  [nodeMetrics('compact', 32), 15],
  [nodeMetrics('compact', 27), 50],
  [nodeMetrics('compact', 23), 110],
  [nodeMetrics('small', 18), 400],
  [nodeMetrics('small', 16), 480],
];

/** The widths to try for the servers' rows of chips, each with the cost that it adds to a layout. */
export const ROW_WIDTHS: readonly (readonly [width: number, cost: number])[] = [
  [212, 0],
  [174, 15],
  [144, 80],
  [124, 180],
  [100, 370],
];

/** Returns how far a quorum's outline reaches from the centre of a disc. */
export const quorumOutlineReach = ({ radius }: NodeMetrics): number => Math.ceil(1.36 * radius) + 1;

/**
 * The step by which a row is moved away from its disc, and the limit. Any further, it would seem to be a neighbour's
 * row.
 */
const SETBACK = { step: 8, most: 40 };
/** The corners of a row's room are empty, so an outline may cut them by this much. */
const CORNER_ALLOWANCE = 5;

/** Moves each row that lies beside its disc outwards, until a quorum's slanting outline misses it. */
export const moveRowsClearOfQuorumOutlines = (
  slots: readonly ServerSlot[],
  metrics: NodeMetrics,
  area: Box,
): readonly ServerSlot[] => {
  const hull = convexHull(slots.map(({ point }) => point));
  const reach = quorumOutlineReach(metrics) - CORNER_ALLOWANCE;
  const withoutNote = nodeMetrics('compact', metrics.radius);
  return slots.map((slot) => {
    const { point, rowSlot } = slot;
    if (rowSlot?.side !== 'left' && rowSlot?.side !== 'right') return slot;
    const { left, right } = rowSlotBox(metrics, { ...rowSlot, setback: 0 });
    const room =
      rowSlot.side === 'left' ? point.x + left - area.left : area.right - point.x - right;
    const isClear = (setback: number): boolean =>
      serverBoxesAt(withoutNote, point, { ...rowSlot, setback })
        .slice(1)
        .every((box) => isBoxClearOfPolygon(box, hull, reach));
    let { setback = 0 } = rowSlot;
    while (setback + SETBACK.step <= Math.min(SETBACK.most, room) && !isClear(setback))
      setback += SETBACK.step;
    return { point, rowSlot: { ...rowSlot, setback } };
  });
};
