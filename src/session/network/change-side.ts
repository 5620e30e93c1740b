import {
  type ClusterMembers,
  type CutLinks,
  cachedTopologyLinks,
  clusterMembersOf,
  connectedComponents,
  cutLinksOf,
  linkKey,
  linksBetweenComponents,
  type NetworkComponent,
  planLinkChanges,
  undirectedLinksOf,
  withLinksCut,
  withLinksHealed,
} from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';

/** A side of a two-way partition. A client can also reach both. */
export type PartitionSideTarget = 0 | 1 | 'both';

/** Lists the clients that reach every side of a partition. */
export const clientsReachingAllSides = (
  { clients }: ClusterMembers,
  cuts: CutLinks,
  parts: readonly NetworkComponent[],
): readonly NodeId[] =>
  clients.filter((client) =>
    parts.every(({ servers }) =>
      servers.some((id) => !cuts.has(linkKey(client, id)) || !cuts.has(linkKey(id, client))),
    ),
  );

const nodesOf = ({ servers, clients }: NetworkComponent): NodeId[] => [...servers, ...clients];

const networkOf = (run: Run) => {
  const members = clusterMembersOf(run.world);
  const cuts = cutLinksOf(run.world, members);
  const parts = connectedComponents(members, cuts, cachedTopologyLinks(run, members.servers));
  return { members, cuts, parts };
};

/**
 * Returns the interventions that put a node on a side of a two-way partition, or none if it is there. Other cut
 * links stay cut. When a side loses its last server, the partition heals.
 */
export const interventionsToChangeSide = (
  run: Run,
  node: NodeId,
  to: PartitionSideTarget,
): readonly Intervention[] => {
  const { members, cuts, parts } = networkOf(run);
  const [first, second] = parts;
  if (!first || !second || parts.length > 2) return [];
  if (to !== 'both' && nodesOf(to === 0 ? first : second).includes(node)) return [];
  const moved = (part: NetworkComponent, side: PartitionSideTarget): NetworkComponent => {
    const has = (id: NodeId): boolean => (id === node ? side === to : nodesOf(part).includes(id));
    return { servers: members.servers.filter(has), clients: members.clients.filter(has) };
  };
  const sides = [moved(first, 0), moved(second, 1)] as const;
  const others = withLinksHealed(cuts, [
    ...linksBetweenComponents(members, first, second),
    ...undirectedLinksOf({ ...members, clients: members.clients.filter((id) => id === node) }, []),
  ]);
  if (sides.some(({ servers }) => servers.length === 0))
    return planLinkChanges(members, cuts, others);
  const changes = planLinkChanges(
    members,
    cuts,
    withLinksCut(others, linksBetweenComponents(members, ...sides)),
  );
  // A single `partition` action cannot connect a client to both sides, because it does not change the links of a client
  // that it does not name.
  return to !== 'both' && others.size === 0
    ? [{ kind: 'partition', groups: sides.map(nodesOf) }]
    : changes;
};

/** Returns the interventions that give a new server the cut links of its neighbour, and so put it on the same side. */
export const interventionsToJoinSide = (
  { world }: Run,
  added: NodeId,
  neighbour: NodeId,
): readonly Intervention[] => {
  const { clients, servers } = clusterMembersOf(world);
  const others = servers.filter((id) => id !== added);
  const members = { servers: [...others, added], clients };
  const cuts = cutLinksOf(world, members);
  const wanted = new Set(cutLinksOf(world, { servers: others, clients }));
  for (const id of [...others, ...clients]) {
    if (cuts.has(linkKey(neighbour, id))) wanted.add(linkKey(added, id));
    if (cuts.has(linkKey(id, neighbour))) wanted.add(linkKey(id, added));
  }
  return planLinkChanges(members, cuts, wanted);
};

interface SideChange {
  readonly label: string;
  readonly changes: readonly Intervention[];
}

/** Lists the ways to move a server or client across a two-way partition. */
export const listPartitionSideChanges = (run: Run, node: NodeId): readonly SideChange[] => {
  const { members, parts } = networkOf(run);
  const hasSide = parts.some((part) => nodesOf(part).includes(node));
  const labelOf = (to: PartitionSideTarget): string => {
    if (to === 'both') return 'Connect to both sides';
    return hasSide ? 'Move to the other side' : `Move to ${parts[to]?.servers[0]}’s side`;
  };
  const destinations: PartitionSideTarget[] = members.clients.includes(node)
    ? [0, 1, 'both']
    : [0, 1];
  return destinations.flatMap((to): SideChange[] => {
    const changes = interventionsToChangeSide(run, node, to);
    return changes.length === 0 ? [] : [{ label: labelOf(to), changes }];
  });
};
