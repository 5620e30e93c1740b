import { formatList } from '../../kit/presentation/words.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { isPlaced, regionNameOf } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { clientIds, serverIds } from '../../sim/world/nodes.ts';

/**
 * Returns the names of the regions in each group of nodes. Returns an empty list unless the cluster has regions and no
 * two groups share one.
 */
export const nameRegions = (
  scenario: Scenario,
  groups: readonly (readonly NodeId[])[],
): readonly (readonly string[])[] => {
  const names = groups.map((group) => [
    ...new Set(group.flatMap((id) => regionNameOf(scenario.regions, id) ?? [])),
  ]);
  return isPlaced(scenario) && new Set(names.flat()).size === names.flat().length ? names : [];
};

/**
 * Returns the name of a server's region and all the servers in it. Returns undefined unless the region has several
 * servers.
 */
export const findSharedRegion = (scenario: Scenario, servers: readonly NodeId[], id: NodeId) => {
  const name = isPlaced(scenario) ? regionNameOf(scenario.regions, id) : undefined;
  const own = servers.filter((each) => regionNameOf(scenario.regions, each) === name);
  return name && own.length > 1 ? { name, servers: own } : undefined;
};

/** Words a two-way partition between whole regions: `Virginia is cut off`. It names the side with fewer regions. */
export const describeRegionCut = (
  scenario: Scenario,
  action: Intervention,
): { readonly label: string; readonly clause: string } | undefined => {
  if (action.kind !== 'partition' || !isPlaced(scenario)) return undefined;
  // Servers that no group names form a side of their own. A client that no group names may still reach both sides, so
  // its region is not fully cut off.
  const isUnnamed = (id: NodeId): boolean => !action.groups.flat().includes(id);
  const groups = [...action.groups, serverIds(scenario).filter(isUnnamed)].filter(
    ({ length }) => length > 0,
  );
  const opening = clientIds(scenario).filter((_, index) => !scenario.clients[index]?.byHand);
  if (groups.length !== 2 || opening.some(isUnnamed)) return undefined;
  const bySize = groups.toSorted(
    (one, other) => one.filter(isServerId).length - other.filter(isServerId).length,
  );
  const [few = [], many = []] = nameRegions(scenario, bySize).toSorted(
    (one, other) => one.length - other.length,
  );
  if (few.length === 0) return undefined;
  const [names, from] =
    many.length > 1 ? [few, ''] : [nameRegions(scenario, groups).flat(), ' from each other'];
  return {
    label: `${formatList(names)} cut off${from}`,
    clause: `${formatList(names)} ${names.length > 1 ? 'are' : 'is'} cut off${from}`,
  };
};
