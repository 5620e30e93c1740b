import { clamp } from '../sim/data/arithmetic.ts';
import type { FigureBox, GridDiagram } from '../sim/protocol/figure.ts';
import { cssColour } from '../ui/epoch.ts';
import { type ColumnNeed, cellGap, columnNeed, columnWidths, totalOf } from './column-widths.ts';
import { TWO_LINE_ROW_HEIGHT, termOf, termsWidth, withInlineTerm } from './log-cell.ts';
import {
  abbreviate,
  band,
  box,
  boxWidth,
  DETAILED_HEADING_HEIGHT,
  type FigureSize,
  heading,
  headingsWidth,
  type LaidOutDiagram,
  LINE_HEIGHT,
  label,
  path,
  type Shape,
} from './shapes.ts';
import { FONT, textWidth, wrapText } from './text.ts';

const MIN_CELL_WIDTH = 34;
/** A narrower cell shows its short text. */
const MIN_WHOLE_CELL_WIDTH = 42;
const ABBREVIATED_CELL_WIDTH = 22;
const SLIVER_WIDTH = 10;
const MAX_ROWS = 25;
const MAX_COLUMNS = 16;

const CALLOUT_HEIGHT = 20;
const USUAL_ROW_HEIGHT = 42;
const MAX_ROW_HEIGHT = 70;

/** The columns that a grid shows, after its row headings. */
interface Columns {
  readonly left: number;
  /** The index of the first one. */
  readonly first: number;
  readonly widths: readonly number[];
}

const canAbbreviate = ({ rows }: GridDiagram): boolean =>
  new Set(
    rows
      .flatMap(({ cells }) => cells.filter((cell) => cell !== null))
      .map(({ shortText }) => shortText),
  ).size > 2;

const needOf = ({ rows, columns }: GridDiagram, index: number): ColumnNeed =>
  columnNeed(
    columns[index] ?? { label: '' },
    rows.flatMap(({ cells }) => cells[index] ?? []),
  );

const needsOf = (grid: GridDiagram, first = 0): readonly ColumnNeed[] =>
  grid.columns.slice(first, first + MAX_COLUMNS).map((_, index) => needOf(grid, first + index));

const axisWidth = ({ axis = '' }: GridDiagram): number => textWidth(axis, FONT.small) + 5;

/**
 * Returns the last used columns of a grid with an axis. They are equally wide, unless whole words need
 * unequal widths or the room of the empty columns at the end.
 */
const axisColumns = (grid: GridDiagram, available: number): Columns => {
  const { rows } = grid;
  const boxes = rows.flatMap(({ cells }) => cells.filter((cell) => cell !== null));
  const left = Math.max(headingsWidth(rows, available), axisWidth(grid));
  const room = available - left - 2;
  // A log that fits from its first index is shown whole, even if that shortens its values.
  const least = termsWidth(grid);
  const narrowest = Math.max(least, canAbbreviate(grid) ? ABBREVIATED_CELL_WIDTH : MIN_CELL_WIDTH);
  const fitsWhole = grid.columns[0]?.label === '1' && grid.columns.length * narrowest <= room;
  const minWidth = fitsWhole
    ? narrowest
    : Math.max(
        least,
        clamp(
          Math.max(0, ...boxes.map(({ text }) => boxWidth({ text }))) - 10,
          MIN_CELL_WIDTH + 10,
          58,
        ),
      );
  const most = Math.min(grid.columns.length, clamp(Math.floor(room / minWidth), 1, MAX_COLUMNS));
  const lastUsed = Math.max(
    0,
    ...rows.map(({ cells }) => cells.findLastIndex((cell) => cell !== null)),
  );
  // Empty columns give way to values.
  const whole = Math.floor(room / MIN_WHOLE_CELL_WIDTH);
  const count = canAbbreviate(grid) && lastUsed < whole ? Math.min(most, whole) : most;
  const width = clamp(room / Math.max(1, count), minWidth, 130);
  const first = Math.max(0, lastUsed + 1 - count);
  const needs = needsOf(grid, first).slice(0, count);
  const tightLeft = Math.max(headingsWidth(rows, available, 0), axisWidth(grid));
  const tightRoom = available - tightLeft - 2;
  const equal = { left, first, widths: needs.map(() => width) };
  if (needs.every(({ wrapped }) => wrapped <= width)) return equal;
  for (let kept = count; kept > lastUsed - first; kept--) {
    const shown = needs.slice(0, kept);
    if (totalOf(shown.map(({ wrapped }) => wrapped)) <= tightRoom)
      return { left: tightLeft, first, widths: columnWidths(shown, tightRoom) };
  }
  return equal;
};

const showsWholeWords = (grid: GridDiagram, available: number): boolean =>
  headingsWidth(grid.rows, available, 0) +
    totalOf(needsOf(grid).map(({ wrapped }) => wrapped)) +
    2 <=
  available;

/** Exchanges the rows and columns of a grid without an axis if only that leaves room for its words. */
export const orientGrid = (grid: GridDiagram, available: number): GridDiagram => {
  if (grid.axis !== undefined || grid.rows.length > MAX_COLUMNS || showsWholeWords(grid, available))
    return grid;
  const transposed: GridDiagram = {
    ...grid,
    columns: grid.rows,
    rows: grid.columns.map((column, index) => ({
      ...column,
      cells: grid.rows.map(({ cells }) => cells[index] ?? null),
    })),
  };
  return showsWholeWords(transposed, available) ? transposed : grid;
};

/** Returns the columns of a grid without an axis. If they are cramped, the row headings give up their margin. */
const tableColumns = (grid: GridDiagram, available: number): Columns => {
  const { rows } = grid;
  const needs = needsOf(grid);
  const usual = headingsWidth(rows, available);
  const isCramped = usual + totalOf(needs.map(({ whole }) => whole)) + 2 > available;
  const left = isCramped ? headingsWidth(rows, available, 0) : usual;
  return { left, first: 0, widths: columnWidths(needs, available - left - 2) };
};

const columnsOf = (grid: GridDiagram, available: number): Columns =>
  (grid.axis === undefined ? tableColumns : axisColumns)(
    { ...grid, rows: grid.rows.slice(0, MAX_ROWS) },
    available,
  );

/** Returns the height that a grid asks for below another diagram. Rows grow for text that must wrap. */
export const preferredGridHeight = (grid: GridDiagram, available: number): number => {
  const { first, widths } = columnsOf(grid, available);
  const rooms = widths.map(
    (width, index) => width - cellGap(width, needOf(grid, first + index)) - 4,
  );
  const heights = grid.rows.slice(0, MAX_ROWS).flatMap(({ cells }) =>
    rooms.map((room, index) => {
      const { text = '', details = [] } = cells[first + index] ?? {};
      const { length } = [text, ...details].flatMap((line) => wrapText(line, FONT.small, room));
      return length > 1 + details.length ? (length + 1) * LINE_HEIGHT : 0;
    }),
  );
  return 36 + grid.rows.length * clamp(Math.max(0, ...heights), USUAL_ROW_HEIGHT, MAX_ROW_HEIGHT);
};

/** Outlines the column that is centred on `x`, and names it below, within the grid's width. */
const callout = (
  text: string,
  x: number,
  { width, height }: FigureSize,
  right: number,
): readonly Shape[] => {
  const colour = cssColour('caution');
  const half = textWidth(text, FONT.small) / 2 + 4;
  return [
    path(`M${x - width / 2 + 1} 1h${width - 2}V${height}h${2 - width}Z`, colour, {
      strokeWidth: 2,
    }),
    label(text, clamp(x, half, right - half), height + CALLOUT_HEIGHT / 2 + 1, {
      colour,
      isBold: true,
    }),
  ];
};

/** Lays out a grid. */
export const layoutGrid = (grid: GridDiagram, space: FigureSize): LaidOutDiagram => {
  const { axis } = grid;
  const rows = grid.rows.slice(0, MAX_ROWS);
  const { left, first, widths } = columnsOf(grid, space.width);
  const count = widths.length;
  const columns = grid.columns.slice(first, first + count).map((column, index) => {
    const width = widths[index] ?? 0;
    const gap = cellGap(width, needOf(grid, first + index));
    return { column, width, gap, x: left + totalOf(widths.slice(0, index)) + width / 2 };
  });
  const abbreviates = canAbbreviate({ ...grid, rows });
  const top = columns.some(({ column }) => column.detail) ? 36 : 24;
  // Rows with the same label differ only in their details, so those must show.
  const needsDetails = rows.some(
    (row) => row.detail && rows.some((other) => other !== row && other.label === row.label),
  );
  const contentOf = (cell: FigureBox, width: number): FigureBox =>
    abbreviates && width < MIN_WHOLE_CELL_WIDTH && (cell.shortText || !termOf(grid, cell))
      ? { text: cell.shortText ?? cell.text }
      : cell;
  const inlineTerms = rows.flatMap(({ cells }) =>
    columns.flatMap(({ width }, index) => {
      const cell = cells[first + index];
      const term = cell && termOf(grid, contentOf(cell, width));
      return term ? [withInlineTerm(cell, term, width)] : [];
    }),
  );
  const usualMinHeight = needsDetails ? DETAILED_HEADING_HEIGHT : 22;
  const minHeight = inlineTerms.includes(null) ? TWO_LINE_ROW_HEIGHT : usualMinHeight;
  const foot = columns.some(({ column }) => column.callout) ? CALLOUT_HEIGHT : 0;
  const height = clamp(
    (space.height - top - foot) / Math.max(1, rows.length),
    minHeight,
    MAX_ROW_HEIGHT,
  );
  const isCramped = inlineTerms.length > 0 && height < TWO_LINE_ROW_HEIGHT;
  const bottom = top + rows.length * height;
  const right = left + totalOf(widths);
  const cellHeight = height - clamp((height - 30) / 2, 4, 14);

  const columnShapes = columns.flatMap(({ column, x, width }) => [
    ...(column.isHighlighted ? [band(x - width / 2, 0, width, bottom)] : []),
    ...heading(column, { x, y: top / 2, width, height: top }),
    ...(column.callout ? callout(column.callout, x, { width, height: bottom }, right) : []),
  ]);
  const rowShapes = rows.flatMap((row, rowIndex): Shape[] => {
    const y = top + (rowIndex + 0.5) * height;
    const cells = columns.flatMap(({ column, x, width, gap }, index): Shape[] => {
      const cell = row.cells[first + index];
      if (cell == null) return [];
      const bounds = { x, y, width: width - gap, height: cellHeight };
      const shape = box(cell, bounds);
      const shown = contentOf(cell, width);
      const term = termOf(grid, shown);
      const inline = isCramped && term ? withInlineTerm(cell, term, width) : null;
      // That text has been fitted to the column, whatever its gap.
      const { lines } = inline
        ? box(inline, { ...bounds, width: width - 3 })
        : shown === cell
          ? shape
          : box(shown, bounds);
      const nodes = cell.nodes ?? [row.node, column.node].filter((id) => id !== undefined);
      const entry = Number(column.label);
      // An overwritten entry gets a new ID, so that the old one visibly leaves.
      const content = cell.fraction === undefined ? `${cell.text} ${shape.colour}` : '';
      const start = x - bounds.width / 2;
      const textX = start + SLIVER_WIDTH + 3;
      const fitsBeside = (text: string): boolean =>
        textX + textWidth(text, FONT.small) <= x + width / 2;
      const beside = inline
        ? [inline.text]
        : [shown.text, ...(term ? [fitsBeside(term) ? term : abbreviate(term)] : [])];
      const isSliver = cell.isNoOp && fitsBeside(cell.text) && beside.every(fitsBeside);
      return [
        ...(isSliver ? beside : []).map((text, line, { length }) =>
          label(text, textX, y + (line - (length - 1) / 2) * LINE_HEIGHT, { anchor: 'start' }),
        ),
        {
          ...shape,
          lines,
          ...(isSliver && {
            x: start + SLIVER_WIDTH / 2,
            width: SLIVER_WIDTH,
            radius: 4,
            lines: [],
          }),
          id: `${rowIndex} ${column.label} ${content}`,
          subject: { nodes, text: cell.text, ...(Number.isInteger(entry) ? { entry } : {}) },
        },
      ];
    });
    return [
      ...(row.isHighlighted ? [band(0, y - height / 2, right, height)] : []),
      path(`M0 ${y - height / 2}H${right}`, 'var(--line)'),
      ...heading(row, { x: 2, y, width: left - 4, height }, 'start'),
      ...cells,
    ];
  });
  const isCut =
    rows.length < grid.rows.length || (axis === undefined && count < grid.columns.length);
  const notice = `Showing ${rows.length} of ${grid.rows.length} rows and ${count} of ${grid.columns.length} columns`;
  return {
    ...(isCramped && { isCramped }),
    width: right,
    height: bottom + foot + (isCut ? 20 : 0),
    shapes: [
      label(axis ?? '', 2, top / 2, { anchor: 'start' }),
      ...columnShapes,
      ...rowShapes,
      ...(isCut ? [label(notice, 2, bottom + foot + 10, { anchor: 'start' })] : []),
    ],
  };
};
