import { type StorageColumn, storageLocationName } from '../../session/view/columns.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { labelSpans } from '../layout/label-spans.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { StageView } from '../stage-view.ts';
import { type RowChip, siblingsIn } from './cells.ts';
import { type ChipRowLayout, layoutRows } from './rows.ts';

/** Returns the chips of a row that show how a conflict ended: discarded writes, and siblings (concurrent versions). */
export const outcomeChips = (row: ChipRowLayout | null | undefined): readonly RowChip[] => [
  ...(row?.chips.filter(({ copy, isDiscarded }) => isDiscarded && !copy?.isNoOp) ?? []),
  ...siblingsIn(row?.chips ?? []),
];

/**
 * Returns a server's current row, except that the slots of the `kept` chips stay in view, with their discarded values
 * still struck out.
 */
export const rowKeeping = (
  view: StageView,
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
  return new Map(layoutRows({ ...view, summary }, layout, labelSpans(layout))).get(id);
};
