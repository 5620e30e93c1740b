import { indexPlace } from '../../../kit/copies/copy.ts';
import { SNAPSHOT } from '../../../kit/copies/holdings.ts';
import { copiesAtLocation, type ServerStoredData } from '../../../session/view/columns.ts';
import type { Copy } from '../../../sim/protocol/copies.ts';
import type {
  Figure,
  FigureBox,
  FigureHeading,
  GridDiagram,
} from '../../../sim/protocol/figure.ts';

const drawnAs = (cell: FigureBox, copy: Copy | undefined): FigureBox => {
  if (copy === undefined) return cell;
  const { colour, isNoOp, state } = copy;
  return {
    ...cell,
    colour,
    style: state === 'applied' ? 'filled' : 'outlined',
    ...(isNoOp && { isNoOp }),
  };
};

/**
 * Finds the stored copy that a figure's cell represents. Two writes of the same value have the same copy ID, so a copy
 * from the cell's own request is preferred.
 */
const findCopy = ({ copy }: FigureBox, copies: readonly Copy[]): Copy | undefined => {
  const equal = copy ? copies.filter(({ id }) => id === copy.id) : [];
  return (
    equal.findLast(({ request }) => request === copy?.request) ??
    equal.findLast(({ request }) => !request || !copy?.request)
  );
};

/** Whether a log's cell stands for something other than a stored entry, such as a hole or a snapshot. */
const isPlaceholder = ({ colour, style }: FigureBox): boolean =>
  style === 'dashed' || style === 'plain' || (style === 'tinted' && colour === undefined);

const matchCell = (
  cell: FigureBox,
  { log }: GridDiagram,
  row: FigureHeading,
  column: FigureHeading | undefined,
  servers: readonly ServerStoredData[],
): FigureBox | null => {
  const holdings = servers.find(({ id }) => id === (row.node ?? column?.node))?.holdings;
  if (holdings === undefined) return cell;
  if (log === undefined) return drawnAs(cell, findCopy(cell, holdings.copies));
  const copies = copiesAtLocation(holdings, indexPlace(Number(column?.label), log));
  // Hide an entry that a crashed server does not have on disk. A tinted cell represents a snapshot, and stays.
  if (row.isDown && copies?.length === 0 && cell.style !== 'tinted') return null;
  const copy = copies?.at(-1);
  return isPlaceholder(cell) || copy?.id === SNAPSHOT ? cell : drawnAs(cell, copy);
};

const matchGrid = (grid: GridDiagram, servers: readonly ServerStoredData[]): GridDiagram => ({
  ...grid,
  rows: grid.rows.map((row) => ({
    ...row,
    cells: row.cells.map(
      (cell, index) => cell && matchCell(cell, grid, row, grid.columns[index], servers),
    ),
  })),
});

/**
 * Recolours the stored values in a figure to have the same colour and fill as their chips (the small boxes beside a
 * server) on the stage.
 */
export const colourCopiesLikeStage = (
  figure: Figure,
  servers: readonly ServerStoredData[],
): Figure => ({
  ...figure,
  diagrams: figure.diagrams.map((each) => (each.kind === 'grid' ? matchGrid(each, servers) : each)),
});
