import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';

/**
 * Returns `server` and the servers that would pass an update of `key` on to it, down a chain or a broadcast tree. Only
 * servers that pass `canRelay` count as relays.
 */
export const upstreamServersOf = (
  { protocol, world }: Run,
  server: NodeId,
  key: string | null,
  canRelay: (id: NodeId) => boolean,
): ReadonlySet<NodeId> => {
  const servers = world.nodeIds.filter(isServerId).map((id) => world.node(id));
  const graph = protocol.topology?.({ servers, latestKey: key });
  const upstream = new Set([server]);
  // The members of a star or a hash ring pass nothing on.
  if (graph?.kind !== 'graph' || !(graph.isDirected || graph.backupEdges)) return upstream;
  const reversed = graph.isDirected ? [] : graph.edges.map(([from, to]) => [to, from] as const);
  const edges = [...graph.edges, ...reversed];
  for (const id of upstream)
    for (const [from, to] of edges)
      if (to === id && world.node(from).status === 'up' && !world.isCut(from, to) && canRelay(from))
        upstream.add(from);
  return upstream;
};
