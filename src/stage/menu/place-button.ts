import {
  type Box,
  boxAround,
  isBoxInside,
  type Point,
  type Size,
  totalOverlap,
} from '../layout/geometry.ts';

const DIRECTIONS = 16;
/**
 * Covering a mark (a label, badge or other text) costs this many times as much as covering an obstacle, much of which
 * is empty room that a node reserves.
 */
const MARK_WEIGHT = 100;

/** Whether a button at a point covers one of these marks. */
export const buttonCoversMark = (point: Point, button: Size, marks: readonly Box[]): boolean =>
  totalOverlap(boxAround(point, button.width / 2, button.height / 2), marks) > 0;

/**
 * Returns the centre of a button that touches a circle, at the position where it stays on the stage and covers the
 * least. A tie goes to the position that faces away from the stage's centre.
 */
export const placeButton = (
  centre: Point,
  radius: number,
  button: Size,
  stage: Size,
  obstacles: readonly Box[],
  marks: readonly Box[],
): Point => {
  const [halfWidth, halfHeight] = [button.width / 2, button.height / 2];
  const bounds = { left: 0, top: 0, right: stage.width, bottom: stage.height };
  const outwards = Math.atan2(centre.y - stage.height / 2, centre.x - stage.width / 2);
  const candidates = Array.from({ length: DIRECTIONS }, (_, index) => {
    const angle = (2 * Math.PI * index) / DIRECTIONS;
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    // The button is a pill, so the round end that faces the circle is what touches it.
    const shift = Math.sign(Math.round(cos * DIRECTIONS)) * (halfWidth - halfHeight);
    const point = {
      x: centre.x + cos * (radius + halfHeight) + shift,
      y: centre.y + sin * (radius + halfHeight),
    };
    const box = boxAround(point, halfWidth, halfHeight);
    const covered = totalOverlap(box, obstacles) + MARK_WEIGHT * totalOverlap(box, marks);
    return {
      point,
      cost: isBoxInside(box, bounds)
        ? covered - Math.cos(angle - outwards)
        : Number.POSITIVE_INFINITY,
    };
  });
  return candidates.reduce((best, each) => (each.cost < best.cost ? each : best)).point;
};
