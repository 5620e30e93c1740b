import {
  arrow,
  crossPath,
  type FigurePoint,
  label,
  path,
  type Shape,
  type TextShape,
} from '../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../figures/text.ts';
import { describeWaitMessage, type MessageDuringWait } from '../../../narration/waits.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import { cssColour } from '../../../ui/epoch.ts';
import type { LineToAvoid } from './place-notes.ts';

/** The distance from a lane to a note above or below it. */
export const LABEL_OFFSET = 10;
/**
 * The stroke width of a message's line, by its role in the wait. It is also the cost of covering that line with a
 * label.
 */
export const MESSAGE_LINE_WEIGHTS = { critical: 2.6, counted: 1.3, late: 0.8, other: 0.6 } as const;

/** The positions of times and nodes. */
export interface WaitPlot {
  readonly xOf: (atMicros: Micros) => number;
  readonly yOf: (node: NodeId) => number;
  readonly hasLane: (node: NodeId) => boolean;
  readonly left: number;
  readonly right: number;
  readonly colour: string;
}

/** A message's line, cut off where the axis ends. */
export type MessageLine = LineToAvoid & {
  readonly message: MessageDuringWait;
  readonly isClipped: boolean;
};

/** Returns the point at a fraction of a line. */
export const pointAlong = (
  { end, start }: Omit<LineToAvoid, 'weight'>,
  share: number,
): FigurePoint => ({
  x: start.x + share * (end.x - start.x),
  y: start.y + share * (end.y - start.y),
});

/** Returns the line of a message, as far as it has travelled. */
export const messageLineOf = (
  message: MessageDuringWait,
  { right, xOf, yOf }: WaitPlot,
): MessageLine => {
  const start = { x: xOf(message.fromMicros), y: yOf(message.from) };
  const end = {
    x: xOf(message.toMicros),
    y: start.y + message.progress * (yOf(message.to) - start.y),
  };
  const isClipped = end.x > right + 1;
  return {
    message,
    start,
    end: isClipped ? pointAlong({ start, end }, (right - start.x) / (end.x - start.x)) : end,
    isClipped,
    weight: MESSAGE_LINE_WEIGHTS[message.role],
  };
};

/**
 * Returns a short horizontal line that covers a lost message's cross, so that labels avoid it. Returns nothing for any
 * other message.
 */
export const lostMessageCrossExtentOf = ({ end, message }: MessageLine): readonly LineToAvoid[] =>
  message.status === 'lost'
    ? [
        {
          start: { ...end, x: end.x - 5 },
          end: { ...end, x: end.x + 5 },
          weight: MESSAGE_LINE_WEIGHTS.critical,
        },
      ]
    : [];

/**
 * Draws a delivered message as an arrow, and a lost one as a line that ends in a cross. A message that is still in
 * flight, or is cut off by the axis, is a dashed line.
 */
export const drawMessage = (
  { end, isClipped, message, start, weight }: MessageLine,
  plot: WaitPlot,
): readonly Shape[] => {
  const { from, id, role, status, to } = message;
  const colour = role === 'critical' || role === 'counted' ? plot.colour : 'var(--link)';
  const about = { tip: describeWaitMessage(message), subject: { nodes: [from, to], message: id } };
  if (status === 'delivered' && !isClipped)
    return [{ ...arrow(start, end, colour, weight), ...about }];
  const line = path(`M${start.x} ${start.y}L${end.x} ${end.y}`, colour, {
    strokeWidth: weight,
    ...about,
  });
  return status === 'lost' && !isClipped
    ? [line, path(crossPath(end), cssColour('bad'), { strokeWidth: 1.5, ...about })]
    : [{ ...line, isDashed: true }];
};

/**
 * Returns candidate positions for a point's label, above and below the point: first centred, and then shifted to either
 * side.
 */
export const labelPositionsAround = (
  text: string,
  { x, y }: FigurePoint,
  style: Partial<TextShape>,
): readonly TextShape[] =>
  [0, -1, 1, -1.6].flatMap((side) =>
    [-1, 1].map((level) =>
      label(
        text,
        x + side * (textWidth(text, FONT.small) / 2 + 6),
        y + level * LABEL_OFFSET,
        style,
      ),
    ),
  );
