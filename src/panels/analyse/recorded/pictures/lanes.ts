import { type FigureLayout, layoutFigure } from '../../../../figures/layout.ts';
import {
  INK,
  type LaidOutDiagram,
  label,
  path,
  type Shape,
  TRACK,
} from '../../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../../figures/text.ts';
import type { Figure } from '../../../../sim/protocol/figure.ts';

const GRAPH_SPACE = { width: 460, height: 180 } as const;

/** Returns the width of the column of lanes' names. */
export const laneNamesWidth = (names: readonly string[]): number =>
  28 + Math.max(0, ...names.map((name) => textWidth(name, FONT.large)));

/** Draws the name and the line of a process or transaction. */
export const drawLane = (
  name: string,
  y: number,
  left: number,
  right: number,
): readonly Shape[] => [
  label(name, 0, y, { anchor: 'start', size: FONT.large, isBold: true, colour: INK }),
  path(`M${left - 14} ${y}H${right}`, TRACK),
];

/** Puts a figure, which may consist only of notes, below some lanes. */
export const withFigureBelow = (
  lanes: LaidOutDiagram,
  figure: Figure,
  width: number,
): FigureLayout => {
  const below = layoutFigure(
    figure,
    figure.diagrams.length === 0
      ? { width, height: 0 }
      : { ...GRAPH_SPACE, width: Math.min(width, GRAPH_SPACE.width) },
  );
  return {
    width: Math.max(lanes.width, below.width),
    height: lanes.height + below.height,
    sections: [
      { ...lanes, top: 0 },
      ...below.sections.map((each) => ({ ...each, top: each.top + lanes.height })),
    ],
  };
};
