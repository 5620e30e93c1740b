import { BadInput } from '../recorded/located.ts';

/** A cell of a table, and where it was typed. */
export interface TypedTableCell {
  /** Its content, which is empty for a placeholder such as a dash. */
  readonly text: string;
  /** Its content with the spaces around it. */
  readonly raw: string;
  readonly line: number;
  /** Counted from 1. */
  readonly column: number;
  /** The number of columns that it covers. */
  readonly span: number;
  /** Whether it stands between two columns of aligned text. */
  readonly isMisaligned?: boolean;
}

/** Rows of equal length. */
export type Grid = readonly (readonly TypedTableCell[])[];

/** Creates a cell. */
export const createCell = (raw: string, line: number, column = 0): TypedTableCell => {
  const text = raw.trim();
  return { text: /^(?:[\s–—-]*|[.·↓⋮])$/.test(text) ? '' : text, raw, line, column, span: 1 };
};

/** Returns whether there is a cell, and it has content. */
export const isFilled = (cell: TypedTableCell | undefined): cell is TypedTableCell =>
  cell !== undefined && cell.text !== '';

/** Swaps rows and columns. */
export const transpose = (grid: Grid): Grid =>
  (grid[0] ?? []).map((_, index) => grid.flatMap((row) => row[index] ?? []));

/** An error in one cell. */
export class BadCell extends BadInput {
  readonly column: number;
  /** The options of `check` that can settle it. The page has its grid instead. */
  readonly options: string | undefined;

  constructor({ column, line }: TypedTableCell, reason: string, options?: string) {
    super(
      line,
      column === 0 ? reason : reason.replace(/^(?:"[^"]*"|[^;])*/, `$& (column ${column})`),
    );
    this.column = column;
    this.options = options;
  }
}
