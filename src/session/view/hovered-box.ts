import { indexPlace } from '../../kit/copies/copy.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import { copiesAtLocation, isSameWrite, type ServerStoredData } from './columns.ts';
import type { FigureBoxReference } from './hovered-copy.ts';

/** Returns the copies that a box of a figure shows. */
export const copiesInFigureBox = (
  { entry, nodes, text }: FigureBoxReference,
  servers: readonly ServerStoredData[],
): readonly Copy[] =>
  servers
    .filter(({ id }) => nodes.includes(id))
    .flatMap(
      ({ holdings }) =>
        (entry === undefined ? undefined : copiesAtLocation(holdings, indexPlace(entry))) ??
        holdings.copies.filter(({ label, value }) => text === label || text === value),
    );

/**
 * Returns whether a box of a figure shows the hovered write. A box that shows no server's stored value is matched by
 * its text alone.
 */
export const isFigureBoxHovered = (
  hoveredCopy: Copy,
  box: FigureBoxReference,
  servers: readonly ServerStoredData[],
): boolean => {
  const copies = copiesInFigureBox(box, servers);
  return copies.length > 0
    ? copies.some((copy) => isSameWrite(copy, hoveredCopy))
    : box.text === hoveredCopy.label && !hoveredCopy.isNoOp;
};
