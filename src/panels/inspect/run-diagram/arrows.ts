import {
  arrow,
  type FigurePoint,
  INK,
  path,
  ringPath,
  type Shape,
} from '../../../figures/shapes.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { ArrowEndpoint } from './model.ts';
import type { PlacedColumn } from './strip.ts';

/**
 * The arrow of a message that has not arrived stops short of its receiver's lifeline, by this fraction of the distance
 * between two lifelines.
 */
const SHORTFALL = 0.27;
/** The most arrows that a column draws in bold. With more, all its arrows are thin. */
const MAX_BOLD_ARROWS = 8;
const STROKE_WIDTHS = { thin: 0.9, bold: 1.4 } as const;

/** The line of one message in the diagram. In `from` and `to`, `y` is not in pixels but counts lifelines from 0. */
export interface MessageArrow extends Pick<ArrowEndpoint, 'colour' | 'isRefusal' | 'kind'> {
  readonly from: FigurePoint;
  readonly to: FigurePoint;
  readonly strokeWidth: number;
}

/**
 * Returns a line for each message in the columns, from its send to its delivery, its loss or its position in flight.
 */
export const listMessageArrows = (
  columns: readonly PlacedColumn[],
  laneOf: (node: NodeId) => number,
): readonly MessageArrow[] => {
  const starts = new Map(
    columns.flatMap(({ marks }) => {
      const sends = marks.flatMap(({ left, mark }) =>
        mark.kind === 'send' ? { ...mark, left } : [],
      );
      return sends.map(({ isRefusal, left, message, node }) => {
        const strokeWidth =
          isRefusal || sends.length > MAX_BOLD_ARROWS ? STROKE_WIDTHS.thin : STROKE_WIDTHS.bold;
        return [message, { from: { x: left, y: laneOf(node) }, strokeWidth }] as const;
      });
    }),
  );
  return columns
    .flatMap(({ marks }) => marks)
    .flatMap(({ left, mark }) => {
      const start = 'message' in mark && mark.kind !== 'send' && starts.get(mark.message);
      if (!start) return [];
      const { colour, isRefusal, kind, node } = mark;
      const shortfall =
        kind === 'delivered' ? 0 : SHORTFALL * Math.sign(laneOf(node) - start.from.y);
      return { ...start, to: { x: left, y: laneOf(node) - shortfall }, kind, colour, isRefusal };
    });
};

/** Returns an arrow with a hollow head, which differs from the others even in black and white. */
const hollowArrow = (
  from: FigurePoint,
  to: FigurePoint,
  colour: string,
  strokeWidth: number,
): Shape => {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const behind = (distance: number, turn = 0): string =>
    `${(to.x - distance * Math.cos(angle + turn)).toFixed(1)} ${(to.y - distance * Math.sin(angle + turn)).toFixed(1)}`;
  const head = `M${behind(1)}L${behind(12, 0.38)}L${behind(12, -0.38)}Z`;
  return path(`M${from.x} ${from.y}L${behind(11)}${head}`, colour, { strokeWidth });
};

/**
 * Draws a message's arrow along its route. If the arrow `continues` in the diagram's next row, it is drawn without an
 * end (arrowhead, cross or ring).
 */
export const drawMessageArrow = (
  route: readonly FigurePoint[],
  { isRefusal, kind, strokeWidth }: MessageArrow,
  colour: string,
  continues: boolean,
): readonly Shape[] => {
  const [bend, end] = route.slice(-2);
  if (bend === undefined || end === undefined) return [];
  const lineAlong = (points: readonly FigurePoint[]): Shape =>
    path(
      `M${points.map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`).join('L')}`,
      colour,
      kind === 'delivered' ? { strokeWidth } : { isDashed: true },
    );
  if (continues) return [lineAlong(route)];
  if (kind === 'delivered')
    return [
      ...(route.length > 2 ? [lineAlong(route.slice(0, -1))] : []),
      (isRefusal ? hollowArrow : arrow)(bend, end, colour, strokeWidth),
    ];
  return [
    lineAlong(route),
    kind === 'lost'
      ? path(`M${end.x - 3} ${end.y - 3}l6 6m0 -6l-6 6`, INK, { strokeWidth: 1.6 })
      : path(ringPath(end), colour),
  ];
};
