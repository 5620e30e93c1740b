import { type StorageColumn, storageLocationName } from '../../session/view/columns.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { nodeLabelSpans } from '../layout/label-spans.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { StageViewModel } from '../stage-view.ts';
import { type RowChip, siblingChipsIn } from './cells.ts';
import { type ChipRowLayout, layoutChipRows } from './rows.ts';

/** Returns the chips of a row that show how a conflict ended: discarded writes, and siblings (concurrent versions). */
export const conflictOutcomeChips = (row: ChipRowLayout | null | undefined): readonly RowChip[] => [
  ...(row?.chips.filter(({ copy, isDiscarded }) => isDiscarded && !copy?.isNoOp) ?? []),
  ...siblingChipsIn(row?.chips ?? []),
];

/**
 * Returns a server's current row, except that the slots of the `kept` chips stay in view, with their discarded values
 * still struck out.
 */
export const rowWithEarlierChipsKept = (
  view: StageViewModel,
  layout: StageLayout,
  id: NodeId,
  kept: readonly RowChip[],
): ChipRowLayout | undefined => {
  const keptIn = ({ place }: StorageColumn): readonly RowChip[] =>
    kept.filter((chip) => storageLocationName(chip.place) === storageLocationName(place));
  const columns = view.summary.columns
    .map((column) => {
      const cell = column.cells.get(id);
      const discarded = keptIn(column).flatMap(({ copy, isDiscarded }) =>
        copy && isDiscarded && !cell?.copies.some((it) => it.id === copy.id) ? copy : [],
      );
      return cell && discarded.length > 0
        ? { ...column, cells: new Map(column.cells).set(id, { ...cell, discarded }) }
        : column;
    })
    .sort((a, b) => keptIn(b).length - keptIn(a).length);
  const summary = { ...view.summary, columns };
  return new Map(layoutChipRows({ ...view, summary }, layout, nodeLabelSpans(layout))).get(id);
};
