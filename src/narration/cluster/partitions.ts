import type { NodeId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { ServerLink } from './topology.ts';

/** Identifies a directed link, sender first. */
export type LinkKey = `${NodeId}>${NodeId}`;

/** Returns the key of the link from one node to another. */
export const linkKey = (from: NodeId, to: NodeId): LinkKey => `${from}>${to}`;

/** The servers and clients of a cluster. */
export interface ClusterMembers {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
}

/** The directed links that are cut. */
export type CutLinks = ReadonlySet<LinkKey>;

/** A connected group of servers, with the clients that reach only them. */
export interface NetworkComponent {
  readonly servers: readonly NodeId[];
  readonly clients: readonly NodeId[];
}

/** Lists the nodes that have not been removed. */
export const clusterMembersOf = (world: Pick<WorldView, 'nodeIds' | 'node'>): ClusterMembers => {
  const present = world.nodeIds
    .map((id) => world.node(id))
    .filter(({ status }) => status !== 'removed');
  const ids = (kind: 'server' | 'client'): readonly NodeId[] =>
    present.filter((node) => node.kind === kind).map(({ id }) => id);
  return { servers: ids('server'), clients: ids('client') };
};

/** Returns the directed links between members that are currently cut. */
export const cutLinksOf = (
  world: Pick<WorldView, 'cutLinks'>,
  { servers, clients }: ClusterMembers,
): CutLinks => {
  const serverIds = new Set(servers);
  const clientIds = new Set(clients);
  const isDrawn = ({ from, to }: { readonly from: NodeId; readonly to: NodeId }): boolean =>
    serverIds.has(from)
      ? serverIds.has(to) || clientIds.has(to)
      : clientIds.has(from) && serverIds.has(to);
  return new Set(
    world
      .cutLinks()
      .filter(isDrawn)
      .map(({ from, to }) => linkKey(from, to)),
  );
};

/** Returns the number of links in a full mesh. */
export const fullMeshLinkCount = (servers: number): number => (servers * (servers - 1)) / 2;

/**
 * Lists undirected links. A client comes first in its links. `existing` restricts server links to a
 * topology.
 */
export const undirectedLinksOf = (
  { servers, clients }: ClusterMembers,
  existing: readonly ServerLink[] | null = null,
): readonly (readonly [NodeId, NodeId])[] => [
  ...(existing ??
    servers.flatMap((from, place) => servers.slice(place + 1).map((to) => [from, to] as const))),
  ...clients.flatMap((from) => servers.map((to) => [from, to] as const)),
];

/** Groups of nodes connected by links open in at least one direction, in the order of the nodes. */
export const groupConnectedNodes = (
  nodes: readonly NodeId[],
  links: readonly (readonly [NodeId, NodeId])[],
  cuts: CutLinks,
): NodeId[][] => {
  const groupOf = new Map(nodes.map((id, place) => [id, place]));
  for (const [from, to] of links) {
    if (cuts.has(linkKey(from, to)) && cuts.has(linkKey(to, from))) continue;
    const kept = groupOf.get(from);
    const given = groupOf.get(to);
    if (kept === undefined || given === undefined || kept === given) continue;
    for (const [id, group] of groupOf) {
      if (group === Math.max(kept, given)) groupOf.set(id, Math.min(kept, given));
    }
  }
  const groups = new Map<number, NodeId[]>();
  for (const id of nodes) {
    const group = groupOf.get(id) ?? 0;
    const members = groups.get(group);
    if (members === undefined) groups.set(group, [id]);
    else members.push(id);
  }
  return [...groups.values()];
};

/**
 * Groups servers by connectivity. `existing` restricts server links to a topology. A client joins a group
 * if it reaches only that group; clients never connect groups.
 */
export const connectedComponents = (
  members: ClusterMembers,
  cuts: CutLinks,
  existing: readonly ServerLink[] | null = null,
): readonly NetworkComponent[] => {
  const { servers, clients } = members;
  if (cuts.size === 0) return servers.length === 0 ? [] : [{ servers, clients }];
  const serverLinks = undirectedLinksOf({ servers, clients: [] }, existing);
  const groups = groupConnectedNodes(servers, serverLinks, cuts);
  const reaches = (client: NodeId, group: readonly NodeId[]): boolean =>
    group.some((id) => !cuts.has(linkKey(client, id)) || !cuts.has(linkKey(id, client)));
  return groups.map((group) => ({
    servers: group,
    clients: clients.filter(
      (client) =>
        reaches(client, group) &&
        groups.every((other) => other === group || !reaches(client, other)),
    ),
  }));
};

/** The status to show for a side of a partition that has enough servers, but a cut link between two of them. */
export const PARTLY_CONNECTED_TEXT = {
  text: 'is only partly connected',
  brief: 'link cut',
  able: 'partly',
} as const;

/** Whether a link between two of these servers is cut. A protocol's `describePart` assumes that none is. */
export const hasCutLinkAmong = (
  servers: readonly NodeId[],
  isCut: (from: NodeId, to: NodeId) => boolean,
): boolean => servers.some((from) => servers.some((to) => isCut(from, to)));
