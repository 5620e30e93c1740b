import type {
  ReplicaConflict,
  ReplicaDifferencePosition,
} from '../../check/replicas/difference.ts';
import { DECISION, indexPlace } from '../../kit/copies/copy.ts';
import { formatList } from '../../kit/presentation/words.ts';
import { storageLocationName } from '../../session/view/columns.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { RowChip } from './cells.ts';
import type { ChipRowLayout } from './rows.ts';

/**
 * A bar above the part of a server's row that conflicts with another replica. `x` is its centre, relative to the centre
 * of the row.
 */
export interface ConflictMark {
  readonly x: number;
  readonly width: number;
  readonly tip: string;
}

const isAt = (
  { copy, place }: RowChip,
  position: ReplicaDifferencePosition,
  labels: readonly string[],
): boolean => {
  if ('index' in position && place.kind === 'index')
    return (
      storageLocationName(place) === storageLocationName(indexPlace(position.index, position.name))
    );
  if (position.kind === 'versions' && place.kind === 'key') return place.key === position.name;
  if (position.kind === 'decisions' && place.kind === 'slot')
    if ([position.name, storageLocationName(DECISION)].includes(place.name))
      return copy?.state === 'applied';
  // Otherwise match by label, because some protocols compare one structure and draw another, such as a log and the
  // store that it builds.
  return labels.some((label) => label === copy?.label || label === copy?.value);
};

const describeConflict = ({ position, sides }: ReplicaConflict): string =>
  `Conflict ${'index' in position ? `at ${position.axis} ${position.index}` : `over ${position.name}`}: ${sides
    .map(({ labels, nodes }) => `${formatList(labels) || 'nothing'} at ${formatList(nodes)}`)
    .join('; ')}`;

/**
 * Returns the bars over a server's chips that another replica contradicts. If those chips are not shown, the bar goes
 * over the "more" chip, or else over the whole row.
 */
export const conflictMarks = (
  id: NodeId,
  row: ChipRowLayout,
  conflicts: readonly ReplicaConflict[],
): readonly ConflictMark[] =>
  conflicts
    .flatMap((conflict) => {
      const side = conflict.sides.find(({ nodes }) => nodes.includes(id));
      if (side === undefined) return [];
      const chips = row.chips.filter(
        (chip) => !chip.isDiscarded && isAt(chip, conflict.position, side.labels),
      );
      const parts = chips.length > 0 ? chips : [row.stub ?? { x: 0, width: row.width }];
      return parts.map(({ x, width }) => ({ x, width, tip: describeConflict(conflict) }));
    })
    .filter(({ x }, index, all) => all.findIndex((other) => other.x === x) === index);
