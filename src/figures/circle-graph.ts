import type { GraphDiagram } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import {
  arrow,
  box,
  boxWidth,
  type FigurePoint,
  type FigureSize,
  type LaidOutDiagram,
  label,
  SOFT,
} from './shapes.ts';

const BOX_HEIGHT = 26;
/** How far an edge moves aside for the edge in the opposite direction. */
const LANE = 5;
const MAX_SIZE: FigureSize = { width: 340, height: 190 };

/** Lays out a small graph that may have cycles, with its vertices clockwise from the left. */
export const layoutCircleGraph = (
  { vertices, edges }: GraphDiagram,
  space: FigureSize,
): LaidOutDiagram => {
  const count = vertices.length;
  if (count === 0) return { width: 0, height: 0, shapes: [] };
  const width = Math.max(40, ...vertices.map(boxWidth));
  const height =
    count <= 2 ? 56 : Math.max(24 * count + 40, Math.min(space.height, MAX_SIZE.height));
  const radius = {
    x: count === 1 ? 0 : (Math.min(space.width, MAX_SIZE.width) - width) / 2 - 2,
    y: (height - BOX_HEIGHT) / 2 - 2,
  };
  const centreOf = (id: string): FigurePoint => {
    const angle = (2 * Math.PI * vertices.findIndex((each) => each.id === id)) / count;
    return {
      x: space.width / 2 - radius.x * Math.cos(angle),
      y: height / 2 - radius.y * Math.sin(angle),
    };
  };
  const arrows = edges.flatMap(({ from, to, label: text, colour }) => {
    const [start, end] = [centreOf(from), centreOf(to)];
    const length = Math.hypot(end.x - start.x, end.y - start.y);
    const [dx, dy] = [(end.x - start.x) / length, (end.y - start.y) / length];
    const inset = 3 + Math.min(width / 2 / Math.abs(dx), BOX_HEIGHT / 2 / Math.abs(dy));
    const aside = edges.some((each) => each.from === to && each.to === from) ? LANE : 0;
    const at = (along: number, left: number): FigurePoint => ({
      x: start.x + dx * along + dy * left,
      y: start.y + dy * along - dx * left,
    });
    const ink = colour === undefined ? SOFT : cssColour(colour);
    // Diagonals cross at their middles, so a label stands before that.
    const { x, y } = at(length * (count > 3 ? 0.38 : 0.5), aside + 10);
    const anchor = Math.abs(dy) < 0.3 ? {} : ({ anchor: dy > 0 ? 'start' : 'end' } as const);
    return [
      { ...arrow(at(inset, aside), at(length - inset, aside), ink, 1.6), id: `${from} to ${to}` },
      ...(text === undefined ? [] : [label(text, x, y, { colour: ink, ...anchor })]),
    ];
  });
  const boxes = vertices.map((vertex) => ({
    ...box(vertex, { ...centreOf(vertex.id), width, height: BOX_HEIGHT }),
    id: vertex.id,
  }));
  return { width: space.width, height, shapes: [...arrows, ...boxes] };
};
