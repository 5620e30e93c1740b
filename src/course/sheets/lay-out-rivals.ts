import { protocols } from '../../protocols/index.ts';
import { summaryAddress } from './address.ts';
import type { Rivals } from './rivals.ts';
import { type RevisionSheet, SHEET_LABELS, type SheetGrid } from './sheet.ts';

const COMPARED_LABELS = SHEET_LABELS.filter((label) => label !== 'Problem' && label !== 'Used in');

/** Lays out the rivals' sheets with a column for each protocol. */
export const layOutRivals = (
  rivals: Rivals,
  sheets: ReadonlyMap<string, RevisionSheet>,
): SheetGrid => ({
  columns: rivals.protocols.map((id) => ({
    text: protocols.find((each) => each.id === id)?.title ?? id,
    href: summaryAddress(id),
  })),
  rows: COMPARED_LABELS.map((label) => ({
    label,
    cells: rivals.protocols.map(
      (id) => sheets.get(id)?.statements.filter((each) => each.label === label) ?? [],
    ),
  })),
});
