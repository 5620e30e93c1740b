/* A log's entry always shows its term, view, epoch or ballot, which is its cell's first detail. */
import type { FigureBox, GridDiagram } from '../sim/protocol/figure.ts';
import { abbreviate } from './shapes.ts';
import { FONT, textWidth } from './text.ts';

/** The least height of a row whose cells have two lines. */
export const TWO_LINE_ROW_HEIGHT = 34;

/** The width of a cell that its border and the gap to the next cell take. */
const CELL_MARGIN = 7.5;

/** Returns a cell's term, if the grid is a log. The details of a discarded cell are further writes. */
export const termOf = ({ log }: GridDiagram, cell: FigureBox): string | undefined =>
  log === undefined || cell.isStruck ? undefined : cell.details?.[0];

/** Returns the least width of a column that shortens none of a grid's terms. */
export const termsWidth = (grid: GridDiagram): number => {
  const terms = grid.rows.flatMap(({ cells }) =>
    cells.flatMap((cell) => (cell && termOf(grid, cell)) ?? []),
  );
  return Math.max(0, ...terms.map((term) => textWidth(abbreviate(term), FONT.small) + CELL_MARGIN));
};

/** Returns a cell on one line, as in `x=a t2`, or null if a column is too narrow for that. A no-op can do with its term. */
export const withInlineTerm = (cell: FigureBox, term: string, width: number): FigureBox | null => {
  const text = [
    `${cell.text} ${abbreviate(term)}`,
    ...(cell.isNoOp ? [abbreviate(term)] : []),
  ].find((each) => textWidth(each, FONT.small) + CELL_MARGIN <= width);
  return text === undefined ? null : { text };
};
