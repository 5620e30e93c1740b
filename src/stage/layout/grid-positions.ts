import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

type Positions = NonNullable<Scenario['positions']>;

/** Places the servers that have no position on a grid, row by row. Without `columns` it does nothing. */
export const withGridPositions = (
  positions: Positions,
  servers: readonly NodeId[],
  columns: number | null,
): Positions => {
  if (columns === null) return positions;
  const rows = Math.ceil(servers.length / columns);
  const grid = servers.map((id, index) => {
    const x = ((index % columns) + 0.5) / columns;
    const y = (Math.floor(index / columns) + 0.5) / rows;
    return [id, [x, y]] as const;
  });
  return { ...Object.fromEntries(grid), ...positions };
};
