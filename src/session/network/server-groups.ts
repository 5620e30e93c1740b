import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';

/**
 * Returns the groups of servers that a partition should not split: the rows of a grid, or a protocol's own data
 * centres. Other clusters have none.
 */
const groupsOf = (
  { protocol, scenario, world }: Run,
  ids: readonly NodeId[],
): readonly (readonly NodeId[])[] => {
  const centres = protocol.regionsParameter ? (scenario.regions?.names ?? []) : [];
  if (centres.length > 1) return centres.map(({ nodes }) => ids.filter((id) => nodes.includes(id)));
  const topology = protocol.topology?.({
    servers: ids.map((id) => world.node(id)),
    latestKey: null,
  });
  const columns = topology?.kind === 'graph' ? (topology.columns ?? 0) : 0;
  return ids.flatMap((_, index) =>
    index % columns === 0 ? [ids.slice(index, index + columns)] : [],
  );
};

/**
 * Removes from `side` each grid row or data centre that it contains only in part, so that the partition's boundary is
 * straight.
 */
export const withoutPartialServerGroups = (
  run: Run,
  servers: readonly NodeId[],
  side: readonly NodeId[],
): readonly NodeId[] => {
  const divided = groupsOf(run, servers)
    .filter((group) => group.some((id) => !side.includes(id)))
    .flat();
  return side.filter((id) => !divided.includes(id));
};
