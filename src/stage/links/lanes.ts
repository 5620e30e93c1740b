import type { NodeId } from '../../sim/data/identifiers.ts';
import { cardSizeOf } from '../layout/client-placement.ts';
import {
  type Box,
  distance,
  distanceToBox,
  interpolate,
  type MessageLane,
  ORIGIN,
  type Point,
  pathThrough,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { serverBoxesOf } from '../layout/row-slots.ts';

const BOW_SHARE = 0.05;
const GREATEST_BOW = 9;
/** The gap between a disc's border and the start of a line. */
const STANDOFF = 3;

/** Returns the point at which the line from `centre` to `target` leaves a circle. */
export const circleExitPoint = (centre: Point, target: Point, radius: number): Point => {
  const far = distance(centre, target);
  return far <= radius ? centre : interpolate(centre, target, radius / far);
};

/** Returns the point at which the line from `centre` to `target` leaves a rectangle. */
export const rectangleExitPoint = (
  centre: Point,
  target: Point,
  halfWidth: number,
  halfHeight: number,
): Point => {
  const acrossX = Math.abs(target.x - centre.x) / halfWidth;
  const acrossY = Math.abs(target.y - centre.y) / halfHeight;
  const reach = Math.max(acrossX, acrossY);
  return reach <= 1 ? centre : interpolate(centre, target, 1 / reach);
};

/** Returns the point on a node's border that faces `target`. */
export const borderPoint = (layout: StageLayout, id: NodeId, target: Point): Point => {
  const centre = layout.points.get(id) ?? target;
  const client = layout.clients.get(id);
  return client
    ? rectangleExitPoint(
        centre,
        target,
        cardSizeOf(client).width / 2 + STANDOFF,
        cardSizeOf(client).height / 2 + STANDOFF,
      )
    : circleExitPoint(centre, target, layout.metrics.radius + STANDOFF);
};

/** The offsets to try when bending a client's line around discs, smallest first. */
const DETOURS: readonly number[] = [0, 28, -28, 56, -56, 90, -90, 130, -130];
const MAX_NODES_FOR_DETOURS = 10;
const CLEARANCE = 8;
const SAMPLE_SHARES = Array.from({ length: 17 }, (_, sample) => sample / 16);
/**
 * The bends to try so that a client's line avoids the servers' rows of chips. `bow` is the sideways offset, and `from`
 * is the fraction of the line at which the bend begins. A late bend arrives above or below a row, and an early one
 * sweeps between two servers.
 */
const ROW_DETOURS = [
  { bow: 0, from: 0 },
  ...[0.8, 0.4].flatMap((from) =>
    [20, 32, 46, 64, 84, 104].flatMap((bow) => [bow, -bow].map((each) => ({ bow: each, from }))),
  ),
];
const MAX_BOW_SHARE = 0.25;

const curve = (start: Point, end: Point, bow: number): MessageLane => {
  const length = distance(start, end);
  const middle = interpolate(start, end, 0.5);
  const acrossX = length === 0 ? 0 : -(end.y - start.y) / length;
  const acrossY = length === 0 ? 0 : (end.x - start.x) / length;
  return {
    start,
    // The control point is twice as far out as the curve's peak.
    control: { x: middle.x - acrossX * bow * 2, y: middle.y - acrossY * bow * 2 },
    end,
    degrees: (Math.atan2(end.y - start.y, end.x - start.x) * 180) / Math.PI,
  };
};

/**
 * Returns the reserved boxes (a partition's headings and gap) that a client's line avoids. There are none if the layout
 * has `confine`, which reroutes lines itself.
 */
const barredFor = (
  { confine, points, reserved = [] }: StageLayout,
  client: NodeId,
): readonly Box[] =>
  confine ? [] : reserved.filter((box) => distanceToBox(points.get(client) ?? ORIGIN, box) > 0);

/** Returns how far a client-server line bends to the left, as seen from the client. */
const detour = (
  layout: StageLayout,
  client: NodeId,
  server: NodeId,
  straight: MessageLane,
): number => {
  const reach = layout.metrics.radius + CLEARANCE;
  const others = [...layout.points].filter(
    ([id]) => id !== server && id !== client && !layout.clients.has(id),
  );
  const barred = layout.clients.has(client) ? barredFor(layout, client) : [];
  const passes = (bow: number): boolean => {
    const lane = curve(straight.start, straight.end, bow);
    for (const share of SAMPLE_SHARES) {
      const here = { x: laneX(lane, share), y: laneY(lane, share) };
      if (others.some(([, point]) => distance(point, here) < reach)) return false;
      if (barred.some((box) => distanceToBox(here, box) === 0)) return false;
    }
    return true;
  };
  return client === server ? 0 : (DETOURS.find(passes) ?? 0);
};

/** Returns the straight line from one node's border to another's. */
export const straightLane = (layout: StageLayout, from: NodeId, to: NodeId): MessageLane => {
  const origin = layout.points.get(from) ?? { x: 0, y: 0 };
  const target = layout.points.get(to) ?? origin;
  return curve(borderPoint(layout, from, target), borderPoint(layout, to, origin), 0);
};

/**
 * Returns a line from a client to a server that misses all discs, rows of chips and headings. Returns undefined if
 * there is none, or if the server has no row slot.
 */
const lineAroundRows = (
  layout: StageLayout,
  client: NodeId,
  server: NodeId,
): MessageLane | undefined => {
  const { rowSlots, points, size } = layout;
  if (!rowSlots?.has(server)) return undefined;
  const straight = straightLane(layout, client, server);
  const boxes = [
    ...barredFor(layout, client),
    ...[...rowSlots.keys()].flatMap((id) => serverBoxesOf(layout, id).slice(id === server ? 1 : 0)),
    ...[...layout.clients].flatMap(([id, { box }]) => (id === client ? [] : box)),
  ];
  const isClearAt = (x: number, y: number): boolean =>
    x > 0 &&
    x < size.width &&
    y > 0 &&
    y < size.height &&
    !boxes.some(({ left, right, top, bottom }) => x > left && x < right && y > top && y < bottom);
  const length = distance(points.get(client) ?? straight.start, straight.end);
  for (const { bow, from } of ROW_DETOURS) {
    if (Math.abs(bow) > MAX_BOW_SHARE * length) continue;
    const { control } = curve(interpolate(straight.start, straight.end, from), straight.end, bow);
    const lane = {
      ...straight,
      control,
      start: borderPoint(layout, client, control),
      end: borderPoint(layout, server, control),
    };
    if (SAMPLE_SHARES.every((share) => isClearAt(laneX(lane, share), laneY(lane, share))))
      return lane;
  }
  return undefined;
};

const clientLine = (layout: StageLayout, client: NodeId, server: NodeId): MessageLane => {
  const straight = straightLane(layout, client, server);
  return (
    lineAroundRows(layout, client, server) ??
    curve(straight.start, straight.end, detour(layout, client, server, straight))
  );
};

const directLine = (layout: StageLayout, from: NodeId, to: NodeId): MessageLane => {
  if (layout.clients.has(from)) return clientLine(layout, from, to);
  if (!layout.clients.has(to)) return straightLane(layout, from, to);
  const { start, control, end } = clientLine(layout, to, from);
  return { ...curve(end, start, 0), control };
};

const lineOverRow = (layout: StageLayout, from: NodeId, to: NodeId): MessageLane => {
  const direct = directLine(layout, from, to);
  const mayDetour =
    layout.points.size <= MAX_NODES_FOR_DETOURS &&
    !layout.clients.has(from) &&
    !layout.clients.has(to);
  return mayDetour ? curve(direct.start, direct.end, detour(layout, from, to, direct)) : direct;
};

const confined = (layout: StageLayout, from: NodeId, to: NodeId, lane: MessageLane): MessageLane =>
  layout.confine?.(from, to, lane) ?? lane;

/**
 * Returns the line shared by both directions between two nodes. It is straight between servers, and
 * bends around other discs between a client and a server. Like every lane, it stays on its side of a partition.
 */
export const lineBetween = (layout: StageLayout, from: NodeId, to: NodeId): MessageLane =>
  confined(layout, from, to, directLine(layout, from, to));

/**
 * Like `lineBetween`, but a line between two servers bends around any server between them, so that it does not seem to
 * pass through that server.
 */
export const lineAroundServers = (layout: StageLayout, from: NodeId, to: NodeId): MessageLane =>
  confined(layout, from, to, lineOverRow(layout, from, to));

/** Returns the curve that messages follow from one node to another. The two directions bow to opposite sides. */
export const laneBetween = (layout: StageLayout, from: NodeId, to: NodeId): MessageLane => {
  const line = lineOverRow(layout, from, to);
  const { start, end } = line;
  const length = distance(start, end);
  const aside = curve(start, end, Math.min(GREATEST_BOW, length * BOW_SHARE));
  const middle = interpolate(start, end, 0.5);
  return confined(layout, from, to, {
    ...line,
    control: {
      x: line.control.x + aside.control.x - middle.x,
      y: line.control.y + aside.control.y - middle.y,
    },
  });
};

const coordinateAt = (
  { start, control, end, via }: MessageLane,
  share: number,
  axis: 'x' | 'y',
) => {
  if (via !== undefined) {
    const position = share * (via.length - 1);
    const index = Math.floor(position);
    const before = (via[index] ?? end)[axis];
    return before + ((via[index + 1] ?? end)[axis] - before) * (position - index);
  }
  const rest = 1 - share;
  return rest * rest * start[axis] + 2 * rest * share * control[axis] + share * share * end[axis];
};

/** Returns the x coordinate at a fraction of a lane. */
export const laneX = (lane: MessageLane, share: number): number => coordinateAt(lane, share, 'x');

/** Returns the y coordinate at a fraction of a lane. */
export const laneY = (lane: MessageLane, share: number): number => coordinateAt(lane, share, 'y');

/** Returns the point at a fraction of a lane. */
export const pointOnLane = (lane: MessageLane, share: number): Point => ({
  x: laneX(lane, share),
  y: laneY(lane, share),
});

/** The lane as SVG path data. */
export const lanePath = ({ start, control, end, via }: MessageLane): string =>
  via === undefined
    ? `M${start.x.toFixed(1)} ${start.y.toFixed(1)}Q${control.x.toFixed(1)} ${control.y.toFixed(1)} ${end.x.toFixed(1)} ${end.y.toFixed(1)}`
    : pathThrough(via);
