import { clamp } from '../../sim/data/arithmetic.ts';
import { boxAt } from '../layout/free-space.ts';
import { type Box, type Point, type Size, totalOverlap } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { nodeBox, nodePartBoxes } from '../layout/node-metrics.ts';

const GAP = 8;

/** Returns the position next to a node or link, in CSS pixels, at which its menu covers the least of any node. */
export const placeMenu = (
  anchor: Point,
  { clients, size, metrics, points }: StageLayout,
  scale: number,
  menuPixels: Size,
): { readonly left: number; readonly top: number } => {
  const menu = { width: menuPixels.width / scale, height: menuPixels.height / scale };
  const own =
    [...clients.values()].find(({ point }) => point.x === anchor.x && point.y === anchor.y)?.box ??
    nodeBox(metrics, anchor);
  const xs = [
    own.right + GAP,
    own.left - GAP - menu.width,
    (own.left + own.right - menu.width) / 2,
  ];
  const ys = [
    own.top,
    own.bottom - menu.height,
    (own.top + own.bottom) / 2,
    own.bottom,
    own.top - menu.height,
  ];
  const obstacles = [own, ...[...points.values()].map((point) => nodePartBoxes(metrics, point)[0])];
  const covered = (box: Box): number => totalOverlap(box, obstacles);
  const { left, top } = ys
    .flatMap((y) =>
      xs.map((x) =>
        boxAt(
          {
            x: clamp(x, GAP, size.width - menu.width - GAP),
            y: clamp(y, GAP, size.height - menu.height - GAP),
          },
          menu,
        ),
      ),
    )
    .reduce((best, box) => (covered(box) < covered(best) ? box : best));
  return { left: left * scale, top: top * scale };
};
