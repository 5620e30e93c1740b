import {
  clusterMembersOf,
  cutLinksOf,
  planLinkChanges,
  undirectedLinksOf,
  withLinksHealed,
} from '../../narration/cluster.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Session } from '../store.ts';
import { partitionNodes, partitionServers } from './create-partition.ts';

const isCutOffFrom = (world: WorldView, node: NodeId, servers: readonly NodeId[]): boolean =>
  servers.every((id) => id === node || (world.isCut(node, id) && world.isCut(id, node)));

/** Whether a node has no link to any other server. */
export const isIsolated = (world: WorldView, node: NodeId): boolean =>
  isCutOffFrom(world, node, clusterMembersOf(world).servers);

/** Cuts a node off from the other servers. A server's clients are cut off with it, as in the toolbar's partitions. */
export const isolateNode = (node: NodeId, session: Session): boolean =>
  isServerId(node) ? partitionServers([node], session) : partitionNodes(new Set([node]), session);

/** Heals a node's links, and those of the clients that reach only it. */
export const rejoinNode = (node: NodeId, session: Session): boolean => {
  const { world } = session.playback.theRun();
  const members = clusterMembersOf(world);
  const others = members.servers.filter((id) => id !== node);
  const clients = members.clients.filter(
    (id) => isServerId(node) && !world.isCut(id, node) && isCutOffFrom(world, id, others),
  );
  const links = undirectedLinksOf(members).filter((ends) =>
    ends.some((id) => id === node || clients.includes(id)),
  );
  const cuts = cutLinksOf(world, members);
  return session.interveneAll(planLinkChanges(members, cuts, withLinksHealed(cuts, links)));
};
