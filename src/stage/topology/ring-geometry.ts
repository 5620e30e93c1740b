import type { NodeId } from '../../sim/data/identifiers.ts';
import type { RingTopology } from '../../sim/protocol/topology.ts';
import { pillBox } from '../labels/pill-box.ts';
import {
  type Box,
  boxesOverlap,
  distance,
  interpolate,
  isBoxInside,
  type Point,
  pathThrough,
} from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';

const SAMPLES_PER_TURN = 120;
const OUTLINE_POINTS = 30;

/**
 * The size of the inner ring, relative to the servers' circle. With virtual nodes no server has a single position on
 * the hash ring, so the ring is drawn inside the servers.
 */
const INNER_RING_SCALE = 0.56;

/** With more virtual nodes than this, none is labelled, because the names would overlap. */
const MAX_NAMED_TOKENS = 20;

/**
 * The shifts along the ring to try for the key's label, as fractions of the distance between tokens. The label starts
 * outside the ring. To clear a node's text, it first moves between the same two tokens, and then inwards by
 * `LABEL_INSETS`.
 */
const LABEL_SHIFTS = [0, 0.08, -0.08, 0.16, -0.16, 0.28, -0.28];
const LABEL_INSETS = [-1, 1, 2, 3, -2, 1.5, 2.5, -1.5];
const LABEL_GAP = 8;

/**
 * The curve's roundness for three to five servers that are not laid out on a circle. A fully round curve would bulge
 * out to the clients.
 */
const FEW_SERVER_TENSIONS: Readonly<Record<number, number>> = { 3: 0.3, 4: 0.45, 5: 0.6 };

/** A hash ring in stage coordinates. */
export interface RingGeometry {
  readonly path: string;
  /** A coarse polygon along the path, for labels to avoid. */
  readonly outline: readonly Point[];
  readonly arc: {
    readonly path: string;
    readonly label: string;
    readonly start: Point;
    /**
     * The position of the key's label. Undefined if the label would cover other text everywhere, in which case only the
     * tooltip of the hash's dot names the key.
     */
    readonly labelPoint: Point | undefined;
  } | null;
  readonly virtualNodes: readonly { readonly owner: NodeId; readonly point: Point }[];
}

/** Returns a smooth closed curve through the points, as a function of the fraction of a turn. */
export const closedCurve = (
  points: readonly Point[],
  roundness = 1,
): ((turns: number) => Point) => {
  const count = points.length;
  const at = (index: number): Point => points.at(index % count) ?? { x: 0, y: 0 };
  // These tangents make the curve through a regular polygon a circle.
  const circular = ((2 / 3) * Math.tan(Math.PI / (2 * count))) / Math.sin((2 * Math.PI) / count);
  const tension = circular * roundness;
  const handle = (index: number, sign: number): Point => ({
    x: at(index).x + sign * tension * (at(index + 1).x - at(index - 1).x),
    y: at(index).y + sign * tension * (at(index + 1).y - at(index - 1).y),
  });
  return (turns) => {
    const index = Math.floor(turns * count);
    const mix = (from: Point, to: Point): Point => interpolate(from, to, turns * count - index);
    const [outgoing, incoming] = [handle(index, 1), handle(index + 1, -1)];
    const middle = mix(outgoing, incoming);
    return mix(mix(mix(at(index), outgoing), middle), mix(middle, mix(incoming, at(index + 1))));
  };
};

/** Lays a ring through the servers, wherever they have been dragged. Returns null for fewer than three. */
export const ringGeometry = (
  { tokens, arc }: RingTopology,
  layout: Pick<StageLayout, 'points' | 'rowSlots' | 'size' | 'reserved'>,
  texts: readonly Box[] = [],
): RingGeometry | null => {
  const servers = [...new Set(tokens)].flatMap((id) => layout.points.get(id) ?? []);
  if (servers.length < 3) return null;
  const isVirtual = tokens.length > servers.length;
  const centre = servers.reduce((mean, point, index) => interpolate(mean, point, 1 / (index + 1)));
  const curve = closedCurve(
    servers.map((point) => interpolate(centre, point, isVirtual ? INNER_RING_SCALE : 1)),
    layout.rowSlots ? 1 : FEW_SERVER_TENSIONS[servers.length],
  );
  const pointAt = (position: number): Point => curve(position / tokens.length);
  const trace = (from: number, to: number): string =>
    pathThrough(
      Array.from({ length: SAMPLES_PER_TURN + 1 }, (_, step) =>
        pointAt(from + ((to - from) * step) / SAMPLES_PER_TURN),
      ),
    );
  const stage = { left: 0, top: 0, right: layout.size.width, bottom: layout.size.height };
  const beside = (point: Point, label: string, inset: number): Point => {
    const { right, bottom } = pillBox(point, label);
    const share = inset / Math.max(1, distance(point, centre));
    return {
      x: point.x + (centre.x - point.x) * share * (right - point.x + LABEL_GAP),
      y: point.y + (centre.y - point.y) * share * (bottom - point.y + LABEL_GAP),
    };
  };
  const isClear = (box: Box): boolean =>
    isBoxInside(box, stage) &&
    ![...texts, ...(layout.reserved ?? [])].some((text) => boxesOverlap(text, box));
  const labelPoint = (position: number, label: string): Point | undefined =>
    LABEL_INSETS.flatMap((inset) =>
      LABEL_SHIFTS.map((shift) => beside(pointAt(position + shift), label, inset)),
    ).find((point) => isClear(pillBox(point, label)));
  return {
    path: trace(0, tokens.length),
    outline: Array.from({ length: OUTLINE_POINTS }, (_, step) => curve(step / OUTLINE_POINTS)),
    arc: arc && {
      path: trace(arc.from, arc.to),
      label: arc.label,
      start: pointAt(arc.from),
      labelPoint: labelPoint(arc.from, arc.label),
    },
    virtualNodes:
      isVirtual && tokens.length <= MAX_NAMED_TOKENS
        ? tokens.map((owner, position) => ({ owner, point: pointAt(position) }))
        : [],
  };
};
