import { clamp } from '../sim/data/arithmetic.ts';
import type { EventDiagram } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import {
  arrow,
  box,
  type FigurePoint,
  type FigureSize,
  heading,
  INK,
  type LaidOutDiagram,
  label,
  path,
  type Shape,
  SOFT,
} from './shapes.ts';
import { FONT, textWidth } from './text.ts';

const RADIUS = 13;
/** The distance from an event's centre to its timestamps. */
const STAMP_OFFSET = 24;
/** The distance between lifelines at which their timestamps nearly touch. */
const MIN_PITCH = 64;
/** The sideways shifts tried for a message that would otherwise run through another event. */
const BENDS = [0, 36, -36, 64, -64, 96, -96] as const;

const widthOf = (name: string): number => Math.max(2 * RADIUS, textWidth(name, FONT.normal) + 12);

/** An event's centre, and the width of its box. */
type Centre = FigurePoint & Pick<FigureSize, 'width'>;

/** The geometry of an event diagram. */
export interface EventGeometry extends FigureSize {
  /** Where the lifelines start. */
  readonly left: number;
  readonly columnWidth: number;
  readonly yOf: (lifeline: number) => number;
  readonly centres: readonly Centre[];
}

/** Places the lifelines and events. The result is larger than the space if labels would otherwise overlap. */
export const placeEvents = (
  { lifelines, events }: EventDiagram,
  space: FigureSize,
): EventGeometry => {
  const left = 12 + Math.max(24, ...lifelines.map((each) => textWidth(each.label, FONT.normal)));
  const columns = Math.max(1, ...events.map(({ column }) => column)) + 0.5;
  const narrowest = Math.max(
    2 * RADIUS + 18,
    ...events.map(({ name, below = '' }) =>
      Math.max(widthOf(name) + 18, textWidth(below, FONT.small) + 10),
    ),
  );
  const columnWidth = clamp((space.width - left) / columns, narrowest, Math.max(narrowest, 140));
  const pitch = clamp(space.height / Math.max(1, lifelines.length), MIN_PITCH, 130);
  const yOf = (lifeline: number): number => (lifeline + 0.5) * pitch;
  return {
    left,
    columnWidth,
    yOf,
    width: Math.max(space.width, left + columns * columnWidth),
    height: pitch * lifelines.length,
    centres: events.map(({ column, lifeline, name }) => ({
      width: widthOf(name),
      x: left + (column - 0.3) * columnWidth,
      y: yOf(lifeline),
    })),
  };
};

/** Returns the distance from a point to the outline of an event. */
const distance = (point: FigurePoint, { x, y, width }: Centre): number =>
  Math.hypot(Math.max(0, Math.abs(point.x - x) - width / 2 + RADIUS), point.y - y) - RADIUS;

/** Returns points along a message's route between two events, bent to avoid the others. */
const routeOf = (from: Centre, to: Centre, events: readonly Centre[]): readonly FigurePoint[] => {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const steps = Math.ceil(length / 5);
  const routes = BENDS.map((bend) =>
    Array.from({ length: steps + 1 }, (_, step) => {
      const share = step / steps;
      const shift = (2 * share * (1 - share) * bend) / length;
      return {
        x: from.x + share * (to.x - from.x) + shift * (to.y - from.y),
        y: from.y + share * (to.y - from.y) - shift * (to.x - from.x),
      };
    }).filter((point) => distance(point, from) > 0 && distance(point, to) > 0),
  );
  const others = events.filter((each) => each !== from && each !== to);
  const isClear = (route: readonly FigurePoint[]): boolean =>
    others.every((other) => route.every((point) => distance(point, other) > 4));
  return routes.find(isClear) ?? routes[0] ?? [];
};

/** Returns text on a patch of the background, so that an arrow does not strike it through. */
const patchedLabel = (text: string, { x, y }: FigurePoint, colour: string): readonly Shape[] => {
  const width = textWidth(text, FONT.small) + 2;
  return [
    path(`M${x - width / 2} ${y - 7}h${width}v14h${-width}Z`, 'var(--panel)', {
      strokeWidth: 0,
      fillOpacity: 0.8,
    }),
    label(text, x, y, { colour, isBold: true }),
  ];
};

/** Returns the centre of the timestamp above (-1) or below (1) an event. It moves aside for an arrow from that side. */
const placeStamp = (
  text: string,
  index: number,
  side: number,
  { messages }: EventDiagram,
  { centres, width }: EventGeometry,
): FigurePoint => {
  const { x, y } = centres[index] ?? { x: 0, y: 0 };
  const half = textWidth(text, FONT.small) / 2;
  const isCovered = messages.some(
    ({ from, to }) => to === index && Math.sign((centres[from]?.y ?? y) - y) === side,
  );
  const limit = Math.min(
    width,
    ...centres.flatMap((next) => (next.y === y && next.x > x ? next.x - half - 2 : [])),
  );
  return { x: x + (isCovered ? clamp(limit - half - x, 0, half) : 0), y: y + side * STAMP_OFFSET };
};

const cutShape = ({ events, cut = [] }: EventDiagram, geometry: EventGeometry): Shape => {
  const { centres, columnWidth, left, yOf } = geometry;
  const route = cut.map((count, lifeline) => {
    const last = centres.filter((_, index) => events[index]?.lifeline === lifeline)[count - 1];
    const x = last === undefined ? left + 0.2 * columnWidth : last.x + columnWidth / 2;
    return `${x} ${yOf(lifeline) - STAMP_OFFSET}v${2 * STAMP_OFFSET}`;
  });
  return path(`M${route.join('L')}`, cssColour('caution'), {
    strokeWidth: 3,
    isDashed: true,
    tip: 'The cut',
  });
};

/** Lays out named events on horizontal lifelines, with their timestamps, messages and cut. */
export const layoutEvents = (diagram: EventDiagram, space: FigureSize): LaidOutDiagram => {
  const geometry = placeEvents(diagram, space);
  const { centres, height, left, width, yOf } = geometry;
  const lifelines = diagram.lifelines.flatMap((each, index) => [
    ...heading(each, { x: 2, y: yOf(index), width: left, height: 30 }, 'start'),
    arrow({ x: left, y: yOf(index) }, { x: width - 2, y: yOf(index) }, SOFT, 1.2),
  ]);
  const messages = diagram.messages.flatMap((message) => {
    const [from, to] = [centres[message.from], centres[message.to]];
    const route = from && to ? routeOf(from, to, centres) : [];
    const [middle, beforeEnd, end] = [route[route.length >> 1], route.at(-3), route.at(-1)];
    if (middle === undefined || beforeEnd === undefined || end === undefined) return [];
    const colour = cssColour(message.colour ?? 'accent');
    const line = route.slice(0, -2).map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`);
    return {
      shaft: path(`M${line.join('L')}`, colour, { strokeWidth: 2 }),
      overlay: [
        arrow(beforeEnd, end, colour, 2),
        ...(message.label === undefined ? [] : patchedLabel(message.label, middle, colour)),
      ],
    };
  });
  const unreceived = diagram.events.flatMap(({ awaitedBy }, index) =>
    awaitedBy.map((lifeline) => {
      const { x, y } = centres[index] ?? { x: 0, y: 0 };
      const d = `M${x} ${y}l${0.7 * geometry.columnWidth} ${0.7 * (yOf(lifeline) - y)}`;
      return path(d, cssColour('accent'), { strokeWidth: 2, isDashed: true, tip: 'Not received' });
    }),
  );
  const events = diagram.events.flatMap(({ name, lifeline, above, below }, index) => {
    const { x, y } = centres[index] ?? { x: 0, y: 0 };
    const node = diagram.lifelines[lifeline]?.node;
    const content = { text: name, style: 'filled', nodes: node ? [node] : [] } as const;
    return [
      ...(above === undefined
        ? []
        : patchedLabel(above, placeStamp(above, index, -1, diagram, geometry), INK)),
      ...(below === undefined
        ? []
        : patchedLabel(below, placeStamp(below, index, 1, diagram, geometry), INK)),
      { ...box(content, { x, y, width: widthOf(name), height: 2 * RADIUS - 1 }), radius: RADIUS },
    ];
  });
  const cut = diagram.cut === undefined ? [] : [cutShape(diagram, geometry)];
  return {
    width,
    height,
    shapes: [
      ...lifelines,
      ...cut,
      ...unreceived,
      ...messages.map(({ shaft }) => shaft),
      ...events,
      ...messages.flatMap(({ overlay }) => overlay),
    ],
  };
};
