import type { Diagram, Figure } from '../sim/protocol/figure.ts';
import { layoutCircleGraph } from './circle-graph.ts';
import { layoutEvents } from './events.ts';
import { layoutGraph } from './graph.ts';
import { layoutGrid, preferredGridHeight } from './grid.ts';
import { layoutRing } from './ring.ts';
import { layoutSequence } from './sequence.ts';
import { layoutSeries } from './series.ts';
import {
  box,
  type FigureSize,
  INK,
  type LaidOutDiagram,
  LINE_HEIGHT,
  label,
  path,
  type Shape,
} from './shapes.ts';
import { FONT, textWidth, wrapText } from './text.ts';
import { layoutTimeline } from './timeline.ts';

const GAP = 10;
const ROW_HEIGHT = 19;
/** Widths are estimates, and a legend that ended at the edge could lose its last letters. */
const LEGEND_SLACK = 1.05;
const LEGEND_ORDER = ['dashed', 'outlined', 'tinted', 'filled', 'marked'] as const;

/** A figure after layout: its sections from top to bottom. */
export interface FigureLayout extends FigureSize {
  readonly sections: readonly (LaidOutDiagram & { readonly top: number })[];
}

const layoutDiagram = (diagram: Diagram, space: FigureSize): LaidOutDiagram => {
  switch (diagram.kind) {
    case 'sequence':
      return layoutSequence(diagram, space);
    case 'events':
      return layoutEvents(diagram, space);
    case 'grid':
      return layoutGrid(diagram, space);
    case 'graph':
      return (diagram.direction === 'around' ? layoutCircleGraph : layoutGraph)(diagram, space);
    case 'ring':
      return layoutRing(diagram, space);
    case 'series':
      return layoutSeries(diagram, space);
    case 'timeline':
      return layoutTimeline(diagram, space);
  }
};

/** Puts a table on a panel of its own, so that its headings do not read as the axis of the diagram above. */
const layoutInset = (diagram: Diagram, { width, height }: FigureSize): LaidOutDiagram => {
  if (diagram.kind !== 'grid') return layoutDiagram(diagram, { width, height });
  const table = layoutGrid(diagram, { width, height });
  const panel = path(`M0 0H${table.width}V${table.height}H0Z`, 'var(--fill)', {
    strokeWidth: 0,
    fillOpacity: 0.6,
  });
  return { ...table, shapes: [panel, ...table.shapes] };
};

/** Explains the box styles that a diagram currently uses. */
const layoutLegend = (diagram: Diagram, width: number): LaidOutDiagram => {
  const shapes: Shape[] = [];
  if (diagram.kind !== 'grid' && diagram.kind !== 'graph') return { width, height: 0, shapes };
  const boxes =
    diagram.kind === 'grid' ? diagram.rows.flatMap(({ cells }) => cells) : diagram.vertices;
  const used = new Set(
    boxes.flatMap((each) =>
      each === null ? [] : [each.style ?? 'outlined', each.isMarked && 'marked'],
    ),
  );
  let [x, y] = [4, ROW_HEIGHT / 2];
  for (const style of LEGEND_ORDER) {
    const meaning = diagram.legend?.[style];
    if (meaning === undefined || !used.has(style)) continue;
    const length = 24 + textWidth(meaning, FONT.small);
    if (shapes.length > 0 && x + length * LEGEND_SLACK > width) [x, y] = [4, y + ROW_HEIGHT];
    const lines = wrapText(meaning, FONT.small, (width - 28) / LEGEND_SLACK);
    shapes.push(
      box(
        { text: '', ...(style === 'marked' ? { isMarked: true } : { style }) },
        { x: x + 8, y, width: 16, height: 11 },
      ),
      ...lines.map((line, row) => label(line, x + 23, y + row * LINE_HEIGHT, { anchor: 'start' })),
    );
    y += (lines.length - 1) * LINE_HEIGHT;
    x += length + 12;
  }
  return { width, height: diagram.legend === undefined ? 0 : y + ROW_HEIGHT / 2, shapes };
};

const layoutNotes = (notes: readonly string[], width: number): LaidOutDiagram => {
  const lines = notes.length === 0 ? [] : wrapText(notes.join(' '), FONT.normal, width - 4);
  return {
    width,
    height: lines.length * ROW_HEIGHT,
    shapes: lines.map((line, row) =>
      label(line, width / 2, (row + 0.5) * ROW_HEIGHT, { size: FONT.normal, colour: INK }),
    ),
  };
};

const occupied = (layouts: readonly LaidOutDiagram[]): number =>
  layouts.reduce((sum, { height }) => sum + (height > 0 ? height + GAP : 0), 0);

/**
 * Stacks a figure's diagrams, legends and notes. The first diagram gets the space that the others
 * leave, and passes any that it does not use to a sequence diagram below it.
 */
export const layoutFigure = (
  { diagrams: [main, ...others], notes = [] }: Figure,
  { width, height }: FigureSize,
): FigureLayout => {
  const heightOf = (diagram: Diagram): number =>
    Math.min(
      (0.42 * height) / others.length,
      diagram.kind === 'grid' ? preferredGridHeight(diagram, width) : height,
    );
  const growing = others.find(({ kind }) => kind === 'sequence');
  const below = (spareHeight: number): readonly LaidOutDiagram[] => [
    ...(main === undefined ? [] : [layoutLegend(main, width)]),
    ...others.flatMap((each) => [
      (main?.kind === 'sequence' ? layoutInset : layoutDiagram)(each, {
        width,
        height: heightOf(each) + (each === growing ? spareHeight : 0),
      }),
      layoutLegend(each, width),
    ]),
    layoutNotes(notes, width),
  ];
  const compact = below(0);
  const remaining = Math.max(height - occupied(compact), Math.min(height, 80));
  const first =
    main === undefined
      ? { width, height: remaining / 2, shapes: [] }
      : layoutDiagram(main, { width, height: remaining });
  const spareHeight = height - occupied(compact) - first.height;
  const layouts = [
    first,
    ...(growing !== undefined && spareHeight > 0 ? below(spareHeight) : compact),
  ];
  return {
    width: Math.max(width, ...layouts.map((each) => each.width)),
    height: Math.max(0, occupied(layouts) - GAP),
    sections: layouts.map((each, index) => ({ ...each, top: occupied(layouts.slice(0, index)) })),
  };
};
