import type { NodeId } from '../../sim/data/identifiers.ts';
import { type Box, boxAround } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import styles from './YouTag.module.css';

const [HALF_WIDTH, HALF_HEIGHT] = [20, 9];

/** Returns the box of the "You" tag on the upper edge of the server that the user acts as, if there is one. */
export const placeYouTag = (
  { metrics, points }: StageLayout,
  server: NodeId = '',
): Box | undefined => {
  const centre = points.get(server);
  return (
    centre && boxAround({ x: centre.x, y: centre.y - metrics.radius }, HALF_WIDTH, HALF_HEIGHT)
  );
};

/** Marks the server that the user acts as. */
export const YouTag = ({ left, top }: Box) => (
  <g className={styles['tag']} transform={`translate(${left} ${top})`} data-you="">
    <rect width={2 * HALF_WIDTH} height={2 * HALF_HEIGHT} rx={HALF_HEIGHT} />
    <text x={HALF_WIDTH} y={HALF_HEIGHT + 5}>
      You
    </text>
  </g>
);
