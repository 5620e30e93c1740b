import type { Camera } from '../../session/view/camera.ts';
import { type Box, cornersOf, growBox, type Segment, type Size } from '../layout/geometry.ts';
import { pointOnScreen } from '../layout/layout.ts';
import type { PartitionZones } from '../partitions/boundaries.ts';

/** A pair with one item for each side of a two-way partition. */
export type PerSide<Item> = readonly [Item, Item];

/** Applies a function to both sides. */
export const mapBothSides = <Item, Result>(
  [first, second]: PerSide<Item>,
  convert: (item: Item, side: 0 | 1) => Result,
): PerSide<Result> => [convert(first, 0), convert(second, 1)];

/** The width of the gap between the rectangles of a partition's two sides. */
export const GAP_BETWEEN_SIDES = 14;

/**
 * On a stage at least this wide, a partition's sides can be next to each other, and a heading across the stage takes
 * one line.
 */
export const WIDE_STAGE_MIN_WIDTH = 760;

export const widthOf = ({ left, right }: Box): number => right - left;
export const heightOf = ({ top, bottom }: Box): number => bottom - top;

/** Returns the strip between the two rectangles. */
export const gapBetween = ([one, other]: PerSide<Box>): Box =>
  one.left === other.left
    ? { ...one, top: Math.min(one.bottom, other.bottom), bottom: Math.max(one.top, other.top) }
    : { ...one, left: Math.min(one.right, other.right), right: Math.max(one.left, other.left) };

/** Returns the line along the middle of the gap. */
export const dividingLineBetween = (areas: PerSide<Box>): Segment => {
  const gap = gapBetween(areas);
  const { left, top, right, bottom } = growBox(gap, -Math.min(widthOf(gap), heightOf(gap)) / 2);
  return [
    { x: left, y: top },
    { x: right, y: bottom },
  ];
};

/** Returns the zones of two rectangles. */
export const rectangleZones = (areas: PerSide<Box>): PartitionZones => ({
  areas,
  outlines: new Map(areas.map((area, side) => [side, [cornersOf(area)]])),
  boundaries: [{ groups: [0, 1], line: dividingLineBetween(areas) }],
});

/** Returns a box after zooming and panning. */
export const zoomBox = (box: Box, size: Size, camera: Camera): Box => {
  const { x: left, y: top } = pointOnScreen({ x: box.left, y: box.top }, size, camera);
  const { x: right, y: bottom } = pointOnScreen({ x: box.right, y: box.bottom }, size, camera);
  return { left, top, right, bottom };
};

/** Returns the rectangles after zooming and panning. */
export const zoomAreas = (areas: PerSide<Box>, size: Size, camera: Camera): PerSide<Box> =>
  mapBothSides(areas, (area) => zoomBox(area, size, camera));
