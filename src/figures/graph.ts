import { clamp } from '../sim/data/arithmetic.ts';
import type { GraphDiagram, GraphVertex } from '../sim/protocol/figure.ts';
import {
  arrow,
  box,
  boxWidth,
  type FigurePoint,
  type FigureSize,
  INK,
  type LaidOutDiagram,
  LINE_HEIGHT,
  label,
  type Shape,
  SOFT,
} from './shapes.ts';
import { FONT, wrapText } from './text.ts';

const MAX_VERTICES = 80;
/** The least space between two layers, for the edges. */
const EDGE_LENGTH = 18;
/** The padding that a box gives up if the graph would not fit otherwise. */
const SQUEEZE = 4;

/** Lays out a layered graph, centred in its space. */
export const layoutGraph = (graph: GraphDiagram, space: FigureSize): LaidOutDiagram => {
  const all = graph.vertices.toSorted((a, b) => a.layer - b.layer).slice(-MAX_VERTICES);
  if (all.length === 0) return { width: 0, height: 0, shapes: [] };
  const isDown = graph.direction === 'down';
  const maxCaptionHeight = all.some(({ caption }) => caption) ? 2 * LINE_HEIGHT : 0;
  const textHeight = LINE_HEIGHT * (1 + Math.max(...all.map(({ details = [] }) => details.length)));
  const naturalWidth = Math.max(...all.map(boxWidth));
  const gap = isDown ? { x: 8, y: EDGE_LENGTH } : { x: EDGE_LENGTH, y: 6 };
  const minPitch = { x: Math.min(naturalWidth, 50) + gap.x, y: textHeight + 6 + gap.y };

  const lastLayer = all.at(-1)?.layer ?? 0;
  const fitting = Math.max(
    2,
    Math.floor(isDown ? space.height / (minPitch.y + maxCaptionHeight) : space.width / minPitch.x),
  );
  const firstLayer = graph.isHistory ? lastLayer - fitting + 1 : Number.NEGATIVE_INFINITY;
  const vertices = all
    .filter(({ isCurrent, layer }) => isCurrent || layer >= firstLayer)
    .map((vertex) => ({ ...vertex, layer: Math.max(vertex.layer, firstLayer) }));
  const cellOf = (vertex: GraphVertex): FigurePoint => {
    const peers = vertices.filter(({ layer }) => layer === vertex.layer);
    const lane = vertex.lane ?? peers.indexOf(vertex) - (peers.length - 1) / 2;
    return isDown ? { x: lane, y: vertex.layer } : { x: vertex.layer, y: lane };
  };
  const cells = vertices.map(cellOf);
  const scale = (axis: 'x' | 'y', room: number, least: number, most: number) => {
    const values = cells.map((cell) => cell[axis]);
    const lowest = Math.min(...values);
    const count = Math.max(...values) - lowest + 1;
    const pitch = clamp(room / count, least, most);
    const length = Math.max(room, count * pitch);
    return {
      pitch,
      length,
      at: (value: number) => length / 2 + (value - lowest - (count - 1) / 2) * pitch,
    };
  };
  const xs = scale('x', space.width, minPitch.x, isDown ? 240 : naturalWidth + 160);
  const linesOf = ({ caption = '' }: GraphVertex): readonly string[] =>
    caption === '' ? [] : wrapText(caption, FONT.small, xs.pitch - 4);
  const captionHeight = Math.min(
    maxCaptionHeight,
    LINE_HEIGHT * Math.max(...vertices.map((vertex) => linesOf(vertex).length)),
  );
  const ys = scale(
    'y',
    space.height,
    minPitch.y + captionHeight - SQUEEZE,
    minPitch.y + captionHeight + (isDown ? 80 : 64),
  );
  const width = Math.min(
    xs.pitch - gap.x,
    Math.max(naturalWidth + 24, isDown ? 160 : 0.6 * xs.pitch),
  );
  const height = Math.min(
    ys.pitch - gap.y - captionHeight,
    Math.max(textHeight + 22, Math.min(textHeight + 40, 0.6 * ys.pitch)),
  );
  const centreOf = (vertex: GraphVertex): FigurePoint => {
    const { x, y } = cellOf(vertex);
    return { x: xs.at(x), y: ys.at(y) - captionHeight / 2 };
  };
  const port = (own: FigurePoint, other: FigurePoint): FigurePoint =>
    isDown
      ? {
          x: own.x + clamp((other.x - own.x) / 5, -width / 3, width / 3),
          y: own.y + Math.sign(other.y - own.y) * (height / 2 + 1),
        }
      : {
          x: own.x + Math.sign(other.x - own.x) * (width / 2 + 1),
          y: own.y + clamp((other.y - own.y) / 5, -height / 3, height / 3),
        };

  const centres = new Map(vertices.map((vertex) => [vertex.id, centreOf(vertex)]));
  const edges = graph.edges.flatMap(({ from, to }): Shape[] => {
    const [start, end] = [centres.get(from), centres.get(to)];
    if (start === undefined || end === undefined) return [];
    return [{ ...arrow(port(start, end), port(end, start), SOFT, 1.6), id: `${from} to ${to}` }];
  });
  const boxes = vertices.flatMap((vertex): Shape[] => {
    const { x, y } = centreOf(vertex);
    const { caption = '', id, nodes = [] } = vertex;
    const lines = linesOf(vertex);
    return [
      { ...box(vertex, { x, y, width, height }), id },
      ...lines
        .slice(0, 2)
        .map((line, index) =>
          label(
            index === 1 && lines.length > 2 ? `${line}…` : line,
            x,
            y + height / 2 + 12 + index * LINE_HEIGHT,
            { colour: INK, isBold: true, tip: caption, subject: { nodes } },
          ),
        ),
    ];
  });
  return { width: xs.length, height: ys.length, shapes: [...edges, ...boxes] };
};
