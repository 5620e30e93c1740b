import type { Callout } from '../../session/view/callout.ts';
import { clamp } from '../../sim/data/arithmetic.ts';
import { boxAt, placeCardBesideServer } from '../layout/free-space.ts';
import { type Box, distance, interpolate, type Point, type Segment } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { borderPoint, laneBetween, laneX, laneY } from '../links/lanes.ts';
import { textWidth, wrapText } from './text-fit.ts';

export const CALLOUT_LINE_PIXELS = 18;
const PADDING = 8;
const MAX_WIDTH = 200;
/** The width to try if a wider callout would cover something. */
const NARROW_WIDTH = 90;
const MAX_LINES = 4;
const TAIL_PIXELS = 16;
const TAIL_HALF_WIDTH = 6;

/** A callout's box, its text and the triangle that points at its subject. */
export interface PlacedCallout {
  readonly box: Box;
  readonly lines: readonly string[];
  readonly tail: readonly Point[];
}

/**
 * Places a callout in the free space next to its node or link. Returns null if that node or link is not on the stage.
 */
export const placeCallout = (
  { text, node, peer }: Callout,
  layout: StageLayout,
  obstacles: readonly Box[],
  links: readonly Segment[],
): PlacedCallout | null => {
  const centre = layout.points.get(node);
  if (centre === undefined || (peer !== null && !layout.points.has(peer))) return null;
  const lane = peer === null ? null : laneBetween(layout, node, peer);
  const anchor = lane === null ? centre : { x: laneX(lane, 0.5), y: laneY(lane, 0.5) };
  const reach = TAIL_PIXELS + (lane === null ? layout.metrics.radius : 0);
  const placeWithin = (width: number) => {
    const wrapped = wrapText(text, width, MAX_LINES);
    const size = {
      width: Math.max(...wrapped.lines.map((line) => textWidth(line))) + 2 * PADDING,
      height: wrapped.lines.length * CALLOUT_LINE_PIXELS + 1.5 * PADDING,
    };
    const { corner, covers } = placeCardBesideServer(
      anchor,
      reach,
      size,
      obstacles,
      layout.size,
      links,
    );
    return { lines: wrapped.lines, covers, box: boxAt(corner, size) };
  };
  const wide = placeWithin(Math.min(MAX_WIDTH, layout.size.width / 2.5));
  const narrow = wide.covers > 0 ? placeWithin(NARROW_WIDTH) : wide;
  const keepsWords = narrow.lines.join(' ') === text;
  const { box, lines } = keepsWords && narrow.covers < wide.covers ? narrow : wide;
  const base = {
    x: clamp(anchor.x, box.left + PADDING, box.right - PADDING),
    y: clamp(anchor.y, box.top + PADDING, box.bottom - PADDING),
  };
  const tip = lane === null ? borderPoint(layout, node, base) : anchor;
  const step = interpolate(
    { x: 0, y: 0 },
    { x: tip.y - base.y, y: base.x - tip.x },
    TAIL_HALF_WIDTH / Math.max(1, distance(base, tip)),
  );
  const tail = [
    tip,
    { x: base.x + step.x, y: base.y + step.y },
    { x: base.x - step.x, y: base.y - step.y },
  ];
  return { box, lines, tail };
};
