import { textWidth } from '../labels/text-fit.ts';
import {
  type Box,
  boxAround,
  boxesOverlap,
  distanceToBox,
  type MessageLane,
  type Point,
} from '../layout/geometry.ts';
import { laneX, laneY } from './lanes.ts';

const LABEL_HEIGHT = 20;
/** The fractions of a link at which to try its label, best first. */
const LABEL_SHARES = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2];

/** Returns the box of a label with this centre. */
export const labelBoxAt = (centre: Point, text: string): Box =>
  boxAround(centre, textWidth(text) / 2 + 4, LABEL_HEIGHT / 2);

/** Returns a box on a link where a label covers nothing, if there is one. */
export const placeLinkLabel = (
  lane: MessageLane,
  text: string,
  taken: readonly Box[],
): Box | undefined =>
  LABEL_SHARES.map((share) =>
    labelBoxAt({ x: laneX(lane, share), y: laneY(lane, share) }, text),
  ).find(
    (box) =>
      [lane.start, lane.end].every((end) => distanceToBox(end, box) > 0) &&
      !taken.some((other) => boxesOverlap(box, other)),
  );

/** A few words on a link. Its parent styles it. */
export const LinkLabel = ({ box, text }: { readonly box: Box; readonly text: string }) => (
  <g>
    <rect
      x={box.left}
      y={box.top}
      width={box.right - box.left}
      height={LABEL_HEIGHT}
      rx={LABEL_HEIGHT / 2}
    />
    <text x={(box.left + box.right) / 2} y={box.bottom - 5}>
      {text}
    </text>
  </g>
);
