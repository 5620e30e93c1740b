import type { NodeId } from '../../sim/data/identifiers.ts';
import { textWidth } from '../labels/text-fit.ts';
import { type Box, boxAround, type MessageLane, type Point } from '../layout/geometry.ts';
import { pointOnLane } from '../links/lanes.ts';

/** The height of a message's button, and the width of one without a text. */
const HEIGHT = 26;
/** The width that a button's icon and margins add to its text. */
const PADDING = 30;
const COUNT_WIDTH = 18;

/**
 * The fractions of a link at which to try a waiting message's button, best first. It waits nearer its receiver if there
 * is room, so that a broadcast's messages spread out.
 */
const SHARES = [0.6, 0.5, 0.7, 0.4, 0.8, 0.3, 0.88, 0.2, 0.12];
/**
 * The fractions to try for a button that represents a whole broadcast. It stays near the sender, where its arrows meet.
 */
const BROADCAST_SHARES = [0.2, 0.12, 0.3];
/** The sideways shifts to try for a button, where 1 is the most at which its link still passes through it. */
const SLIDES = [0, 0.5, -0.5, 1, -1];
/** The distances from its link to try for a button that does not fit on the link. `TURNS_DEGREES` gives the angles. */
const GAPS = [6, 14, 26, 40, 56, 76, 100];
const MAX_NEAR_GAP = 14;
const TURNS_DEGREES = [-90, 90, -60, 60, -120, 120, -35, 35, -145, 145];
const ASIDE_SHARES = [0.5, 0.3, 0.7, 0.12, 0.88];

/** The link to one receiver of a mark (the button for one or more waiting messages). */
export interface MessageButtonLane {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly lane: MessageLane;
}

/** A position of a mark's button, with the text that fits there. */
export interface MessageButtonPosition {
  readonly centre: Point;
  readonly box: Box;
  /** Which form of the label the button shows, or the empty string for none. */
  readonly form: string;
  /** The text to show: `form`, preceded by the link's ends, as in `n1→n2`, if the button is far from its link. */
  readonly text: string;
  /** The number of messages that the button was sized for. */
  readonly count: number;
  /** The point on the link that the button is tied to, if it lies beside the link. */
  readonly anchor?: Point;
}

/** The parts of a mark that decide where it can go. */
interface Placeable {
  /** A mark has several lanes if it is a whole broadcast. */
  readonly lanes: readonly MessageButtonLane[];
  readonly count: number;
}

/**
 * Returns half the width of a button. A button for several messages also needs room for their count, except for a
 * broadcast, where the count takes the arrow's room.
 */
const halfWidthOf = ({ count, lanes }: Placeable, text: string): number =>
  ((text ? textWidth(text) + PADDING : HEIGHT) +
    (count > 1 && lanes.length === 1 ? COUNT_WIDTH : 0)) /
  2;

/** Lists the positions of a button at which its link passes through it, best first. */
export const buttonPositionsOnLink = (
  mark: Placeable,
  form: string,
): readonly MessageButtonPosition[] => {
  const { count, lanes } = mark;
  const half = halfWidthOf(mark, form);
  return SLIDES.flatMap((slide) =>
    (lanes.length > 1 ? BROADCAST_SHARES : SHARES).flatMap((share) =>
      lanes.map(({ lane }) => {
        const { x, y } = pointOnLane(lane, share);
        const isSteep = Math.abs(lane.end.y - lane.start.y) > Math.abs(lane.end.x - lane.start.x);
        const centre = isSteep
          ? { x: x + slide * (half - HEIGHT / 3), y }
          : { x, y: y + (slide * HEIGHT) / 2 };
        return { centre, count, form, text: form, box: boxAround(centre, half, HEIGHT / 2) };
      }),
    ),
  );
};

/**
 * Lists the positions of a button beside its link, nearest first. Far from its link, a button could seem to belong to
 * another, so its label also names the link's ends.
 */
export const buttonPositionsBesideLink = (
  mark: Placeable,
  form: string,
): readonly MessageButtonPosition[] => {
  const { count, lanes } = mark;
  return GAPS.flatMap((gap) =>
    lanes.flatMap(({ from, lane, to }) => {
      const ends = lanes.length > 1 ? `${from}:` : `${from}→${to}`;
      const text = gap > MAX_NEAR_GAP && form !== '' ? `${ends} ${form}` : form;
      const half = halfWidthOf(mark, text);
      return (lanes.length > 1 ? [0.08] : ASIDE_SHARES).flatMap((share) =>
        TURNS_DEGREES.map((turn) => {
          const anchor = pointOnLane(lane, share);
          const angle = ((lane.degrees + turn) * Math.PI) / 180;
          const centre = {
            x: anchor.x + Math.cos(angle) * (gap + half),
            y: anchor.y + Math.sin(angle) * (gap + HEIGHT / 2),
          };
          return { anchor, centre, count, form, text, box: boxAround(centre, half, HEIGHT / 2) };
        }),
      );
    }),
  );
};
