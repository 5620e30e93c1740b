import { happenedBefore, type StampedEvent } from '../../../../check/run/logical-clocks.ts';
import { cutPath } from '../../../../figures/shapes.ts';
import type { LogicalClockKind } from '../../../../session/page/layout.ts';
import type { Cut, SpaceTimePoint } from '../../../../sim/protocol/figure.ts';
import type { PaintedCanvasRange } from '../painter.ts';
import { microsToX } from '../time-scale.ts';
import { formatTimestamp } from './timestamp-text.ts';

type Area = Pick<PaintedCanvasRange, 'window' | 'width' | 'lanes'>;

/** An SVG element as data, so that the page and exported images draw the same. */
export interface SvgElementData {
  readonly tag: 'path' | 'circle' | 'text';
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly text?: string;
}

/** Everything that is drawn over the lifelines. */
export interface DiagramAnnotations {
  readonly cuts: readonly Cut[];
  readonly clock: LogicalClockKind | null;
  readonly events: readonly StampedEvent[];
  readonly picked: readonly StampedEvent[];
  /** The event that the keyboard cursor is on, which is circled in the diagram. */
  readonly cursor: StampedEvent | undefined;
}

/** The most events that get a dot and a timestamp. If the painted time range has more, none is drawn. */
export const MAX_DRAWN_EVENTS = 1_500;
const CHARACTER_WIDTH = 6.5;
const LABEL_HEIGHT = 15;
const PICK_RADIUS = 14;

const positionOf = ({ window, width, lanes }: Area, { node, atMicros }: SpaceTimePoint) => ({
  x: microsToX(window, width, atMicros),
  y: lanes.yOf(node) ?? 0,
});

const label = (
  text: string,
  x: number,
  y: number,
  colour: string,
  textAnchor = 'middle',
): SvgElementData => ({
  tag: 'text',
  text,
  attributes: {
    x,
    y,
    textAnchor,
    fill: `var(--${colour})`,
    stroke: 'var(--panel)',
    strokeWidth: 4,
    strokeLinejoin: 'round',
    paintOrder: 'stroke',
  },
});

const circle = (
  cx: number,
  cy: number,
  r: number,
  fill: string | null,
  stroke: string,
): SvgElementData => ({
  tag: 'circle',
  attributes: {
    cx,
    cy,
    r,
    fill: fill === null ? 'none' : `var(--${fill})`,
    stroke: `var(--${stroke})`,
    strokeWidth: 1.5,
  },
});

const path = (d: string, colour: string, strokeDasharray = 'none'): SvgElementData => ({
  tag: 'path',
  attributes: { d, fill: 'none', stroke: `var(--${colour})`, strokeWidth: 3, strokeDasharray },
});

const cutMarks = ({ points, crossings }: Cut, area: Area): readonly SvgElementData[] => {
  const placed = points.map((point) => ({ ...point, ...positionOf(area, point) }));
  return [
    ...crossings.flatMap((crossing) => {
      const [from, to] = [positionOf(area, crossing.from), positionOf(area, crossing.to)];
      const colour = crossing.direction === 'forwards' ? 'accent' : 'bad';
      return [
        path(`M${from.x} ${from.y}L${to.x} ${to.y}`, colour),
        label(crossing.label, 0.3 * from.x + 0.7 * to.x, 0.3 * from.y + 0.7 * to.y + 4, colour),
      ];
    }),
    path(cutPath(placed), 'caution', '7 4'),
    ...placed.flatMap(({ x, y, label: text }) => [
      circle(x, y, 5, 'caution', 'panel'),
      label(text, x - 10, y + LABEL_HEIGHT, 'ink', 'end'),
    ]),
  ];
};

/** Returns the events within an area's time window. */
export const eventsWithin = (
  events: readonly StampedEvent[],
  { window }: Area,
): readonly StampedEvent[] =>
  events.filter(
    ({ atMicros }) =>
      atMicros >= window.startMicros && atMicros <= window.startMicros + window.spanMicros,
  );

/** Returns the event nearest to a position, if one is within reach. */
export const eventAt = (
  events: readonly StampedEvent[],
  area: Area,
  x: number,
  y: number,
): StampedEvent | undefined => {
  const distanceTo = (event: StampedEvent): number => {
    const at = positionOf(area, event);
    return Math.hypot(at.x - x, at.y - y);
  };
  return events
    .filter((event) => distanceTo(event) <= PICK_RADIUS)
    .sort((a, b) => distanceTo(a) - distanceTo(b))[0];
};

/** Returns how many rows of labels fit between two lifelines. */
export const labelRowsBetweenLifelines = ({ lanes: { gap, ids } }: Area): number =>
  ids.length === 1 ? 2 : Math.floor(gap / (LABEL_HEIGHT + 3));

/** Labels events above their lifeline, or else below it. A label that would overlap an earlier one is omitted. */
const timestampLabels = (
  events: readonly StampedEvent[],
  clock: LogicalClockKind,
  area: Area,
): readonly SvgElementData[] => {
  const { ids } = area.lanes;
  const offsets = [-9, 18].slice(0, labelRowsBetweenLifelines(area));
  const rowEnds = new Map<number, number>();
  return events.flatMap((event): SvgElementData[] => {
    const { x, y } = positionOf(area, event);
    const text = formatTimestamp(event, clock, ids);
    const half = (text.length * CHARACTER_WIDTH) / 2 + 2;
    const row = offsets
      .map((offset) => y + offset)
      .find((each) => (rowEnds.get(each) ?? -area.width) <= x - half);
    if (row === undefined) return [];
    rowEnds.set(row, x + half);
    const tick = { d: `M${x} ${y}v${row < y ? -8 : 8}`, stroke: 'var(--ink)', strokeWidth: 1.5 };
    return [label(text, x, row, 'ink'), { tag: 'path', attributes: tick }];
  });
};

const timestampMarks = (
  { clock, events, picked, cursor }: DiagramAnnotations,
  area: Area,
): readonly SvgElementData[] => {
  if (clock === null) return [];
  const within = eventsWithin(events, area);
  const drawn = within.length > MAX_DRAWN_EVENTS ? [] : within;
  const [first] = picked;
  const ring = cursor && positionOf(area, cursor);
  return [
    ...drawn.map((event) => {
      const { x, y } = positionOf(area, event);
      const isConcurrent =
        first !== undefined && !happenedBefore(first, event) && !happenedBefore(event, first);
      return circle(x, y, 3.5, isConcurrent ? 'panel' : 'ink', 'ink');
    }),
    ...timestampLabels(drawn, clock, area),
    ...picked.flatMap((event, order): SvgElementData[] => {
      const { x, y } = positionOf(area, event);
      return [
        circle(x, y, 7, 'accent', 'accent'),
        {
          tag: 'text',
          text: order === 0 ? 'A' : 'B',
          attributes: { x, y: y + 4, textAnchor: 'middle', fill: 'var(--panel)' },
        },
      ];
    }),
    ...(ring === undefined ? [] : [circle(ring.x, ring.y, 10, null, 'accent')]),
  ];
};

/** Lays out cuts and timestamps in an area of the diagram. */
export const annotationMarks = (
  annotations: DiagramAnnotations,
  area: Area,
): readonly SvgElementData[] => [
  ...annotations.cuts.flatMap((cut) => cutMarks(cut, area)),
  ...timestampMarks(annotations, area),
];
