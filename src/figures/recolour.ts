import type { Diagram, Figure, FigureColour } from '../sim/protocol/figure.ts';
import { extendPalette, type ValueHues } from '../ui/epoch.ts';

type Paint = <Item extends { readonly colour?: FigureColour }>(item: Item) => Item;

const paintDiagram = (diagram: Diagram, paint: Paint): Diagram => {
  switch (diagram.kind) {
    case 'grid':
      return {
        ...diagram,
        columns: diagram.columns.map(paint),
        rows: diagram.rows.map((row) => ({
          ...paint(row),
          cells: row.cells.map((cell) => cell && paint(cell)),
        })),
      };
    case 'events':
      return { ...diagram, messages: diagram.messages.map(paint) };
    case 'graph':
      return { ...diagram, vertices: diagram.vertices.map(paint) };
    case 'ring':
      return { ...diagram, points: diagram.points.map(paint) };
    case 'sequence':
      return { ...diagram, arrows: diagram.arrows.map(paint) };
    case 'series':
      return { ...diagram, series: diagram.series.map(paint) };
    case 'timeline':
      return {
        ...diagram,
        rows: diagram.rows.map((row) => ({ ...row, spans: row.spans.map(paint) })),
      };
  }
};

const colouredValue = (colour: FigureColour | undefined): string | undefined =>
  typeof colour === 'object' && 'value' in colour ? colour.value : undefined;

/** Gives a figure's values the hues that they have on the stage, and its other values the remaining hues. */
export const recolourFigure = (figure: Figure, stagePalette: ValueHues): Figure => {
  const values = new Set<string>();
  const collect: Paint = (item) => {
    const value = colouredValue(item.colour);
    if (value !== undefined) values.add(value);
    return item;
  };
  for (const diagram of figure.diagrams) paintDiagram(diagram, collect);
  if (values.size === 0) return figure;
  const palette = extendPalette(stagePalette, values);
  const paint: Paint = (item) => {
    const value = colouredValue(item.colour);
    return value === undefined ? item : { ...item, colour: { epoch: palette.get(value) ?? null } };
  };
  return { ...figure, diagrams: figure.diagrams.map((diagram) => paintDiagram(diagram, paint)) };
};
