import {
  type BoxShape,
  crossPath,
  type FigurePoint,
  heading,
  INK,
  type LaidOutDiagram,
  label,
  path,
  ringPath,
  type Shape,
  SOFT,
  TRACK,
} from '../../../figures/shapes.ts';
import { FONT } from '../../../figures/text.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { BoxStyle } from '../../../sim/protocol/figure.ts';
import { cssColour, type ValueHues } from '../../../ui/epoch.ts';
import { drawMessageArrow, type MessageArrow } from './arrows.ts';
import type { LifelineNote, RunDiagram } from './model.ts';
import { type Obstacle, routeAround } from './route.ts';
import type { PlacedColumn, PlacedMark } from './strip.ts';

/** The height of a line of a heading or of the footer. */
export const TEXT_LINE_HEIGHT = 14;
const TALLEST_BOX = 4 + 2 * FONT.small;
/**
 * The number of different clearances at which arrows pass a box. Arrows use them in turn, so that they do not lie on
 * top of each other.
 */
const TRACKS = 3;
const MIN_CLEARANCE = 2.5;

const BOX_STYLES: Readonly<Record<LifelineNote['kind'], BoxStyle>> = {
  harm: 'filled',
  result: 'tinted',
  setback: 'outlined',
  state: 'outlined',
};

/** What all rows of a diagram share. */
export interface SharedRowLayout extends Pick<RunDiagram, 'cutOff' | 'lifelines'> {
  readonly strip: readonly PlacedColumn[];
  readonly flights: readonly MessageArrow[];
  readonly laneOf: (node: NodeId) => number;
  readonly palette: ValueHues;
  /** The width of the lifelines' names. */
  readonly margin: number;
  /** The distance between two lifelines. */
  readonly pitch: number;
}

/**
 * One row of the diagram. It covers the x range from `start` to `end` of the unwrapped strip of columns, and converts
 * the strip's coordinates to its own.
 */
interface Row extends SharedRowLayout {
  readonly start: number;
  readonly end: number;
  readonly xOf: (x: number) => number;
  readonly yOf: (lane: number) => number;
}

/** Returns the height of a row's headings. */
export const headingsHeight = (columns: readonly PlacedColumn[]): number =>
  2 + TEXT_LINE_HEIGHT * Math.max(1, ...columns.map(({ lines }) => lines.length));

const drawShading = ({ cutOff, end, laneOf, pitch, strip, xOf, yOf }: Row): readonly Shape[] => {
  const changes = [{ centre: 0, cutOff }, ...strip.filter((each) => each.cutOff)];
  return changes.flatMap(({ centre, cutOff: groups = [] }, index) => {
    const [from, to] = [xOf(centre), xOf(changes[index + 1]?.centre ?? end)];
    return (from < to ? groups : []).map((group, side) => {
      const lanes = group.map(laneOf).filter((lane) => lane >= 0);
      const bands = lanes.map((lane) => `M${from} ${yOf(lane - 0.5)}H${to}v${pitch}H${from}Z`);
      return path(bands.join(''), SOFT, { strokeWidth: 0, fillOpacity: side % 2 ? 0.24 : 0.13 });
    });
  });
};

const drawHeading = (row: Row, { centre, left, lines }: PlacedColumn): readonly Shape[] => [
  path(`M${row.xOf(left)} 2V${row.yOf(row.lifelines.length - 0.5)}`, TRACK, { strokeWidth: 0.6 }),
  ...lines.map(({ colour, isDetail, text }, index) =>
    label(text, row.xOf(centre), (index + 0.6) * TEXT_LINE_HEIGHT, {
      isBold: !isDetail,
      colour: colour === undefined ? INK : cssColour(colour, row.palette),
    }),
  ),
];

const drawLifelines = (row: Row): readonly Shape[] => {
  const { end, lifelines, margin, pitch, start, strip, xOf, yOf } = row;
  const statusMarks = strip
    .flatMap(({ marks }) => marks)
    .filter(({ mark }) => !('message' in mark || 'text' in mark));
  return lifelines.flatMap((lifeline, lane) => {
    const y = yOf(lane);
    const changes = [
      { left: 0, isDashed: lifeline.isDown === true },
      ...statusMarks
        .filter(({ mark }) => mark.node === lifeline.node)
        .map(({ left, mark }) => ({ left, isDashed: mark.kind !== 'start' })),
    ];
    // Only the first row shows a node's role or value beside its name, because those describe the start of the diagram.
    const name = start === 0 ? lifeline : { label: lifeline.label };
    return [
      ...heading(name, { x: 0, y, width: margin - 4, height: pitch }, 'start'),
      ...changes.flatMap(({ isDashed, left }, index) => {
        const [from, to] = [xOf(left), xOf(changes[index + 1]?.left ?? end)];
        return from < to ? path(`M${from} ${y}H${to}`, SOFT, { isDashed }) : [];
      }),
    ];
  });
};

const drawMark = (row: Row, { left, lines, mark, right }: PlacedMark): readonly Shape[] => {
  const at = { x: row.xOf((left + right) / 2), y: row.yOf(row.laneOf(mark.node)) };
  if (mark.kind === 'crash') return [path(crossPath(at), INK, { strokeWidth: 4 })];
  if (mark.kind === 'pause')
    return [path(`M${at.x - 3} ${at.y - 6}v12m6 0v-12`, INK, { strokeWidth: 3 })];
  if (mark.kind === 'start') return [path(ringPath(at), INK, { strokeWidth: 3, fillOpacity: 1 })];
  if (!('text' in mark)) return [];
  const backing: BoxShape = {
    kind: 'box',
    ...at,
    width: right - left,
    height: 4 + FONT.small * lines.length,
    radius: 4,
    style: 'filled',
    colour: 'var(--panel)',
    lines: [],
  };
  return [
    backing,
    {
      ...backing,
      style: BOX_STYLES[mark.kind],
      colour: mark.kind === 'setback' ? INK : cssColour(mark.colour, row.palette),
      lines: lines.map((text) => ({ text, size: FONT.small })),
    },
  ];
};

const drawFlights = (row: Row, boxes: readonly Obstacle[]): readonly Shape[] => {
  const { end, flights, palette, pitch, start, xOf, yOf } = row;
  const trackPitch = Math.min(3, (pitch - TALLEST_BOX - 2 * MIN_CLEARANCE) / (TRACKS - 1));
  let detours = 0;
  return flights
    .filter(({ from, to }) => to.x > start && from.x < end)
    .flatMap((flight) => {
      const { colour, from, to } = flight;
      const pointAt = (x: number): FigurePoint => ({
        x: xOf(x),
        y: yOf(from.y + ((to.y - from.y) * (clamp(x, start, end) - from.x)) / (to.x - from.x)),
      });
      const [a, b] = [pointAt(from.x), pointAt(to.x)];
      // A message that a node sends to itself would be hidden on the lifeline, so this obstacle makes its arrow bend
      // away from it.
      const lifeline = { x: (a.x + b.x) / 2, y: a.y, width: (b.x - a.x) / 4, height: pitch / 2 };
      const clearance = MIN_CLEARANCE + ((detours + 1) % TRACKS) * trackPitch;
      const route = routeAround(a, b, from.y === to.y ? [...boxes, lifeline] : boxes, clearance);
      if (route.length > 2) detours++;
      return drawMessageArrow(route, flight, cssColour(colour, palette), to.x > end);
    });
};

/** Draws successive columns of the strip as one row of lifelines. */
export const drawDiagramRow = (
  sheet: SharedRowLayout,
  columns: readonly PlacedColumn[],
): LaidOutDiagram => {
  const [start, end] = [columns[0]?.left ?? 0, columns.at(-1)?.right ?? 0];
  const top = headingsHeight(columns);
  const row: Row = {
    ...sheet,
    start,
    end,
    xOf: (x) => sheet.margin + clamp(x, start, end) - start,
    yOf: (lane) => top + (lane + 0.5) * sheet.pitch,
  };
  const marks = columns.flatMap((column) => column.marks).flatMap((each) => drawMark(row, each));
  const boxes = marks.flatMap((each) => (each.kind === 'box' && each.lines[0] ? each : []));
  return {
    width: row.xOf(end),
    height: top + sheet.pitch * sheet.lifelines.length,
    shapes: [
      ...drawShading(row),
      ...columns.flatMap((column) => drawHeading(row, column)),
      ...drawLifelines(row),
      ...drawFlights(row, boxes),
      ...marks,
    ],
  };
};
