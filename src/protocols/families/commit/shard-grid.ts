import type { GridDiagram, NodeId } from '../../../kit/internal.ts';
import { shardLabel } from './transactions.ts';

/** Shows the first keys of each shard, and marks any acceptors. */
export const shardGrid = (
  shards: readonly NodeId[],
  acceptors: readonly NodeId[] = [],
): GridDiagram => {
  const servers = [...new Set([...shards, ...acceptors])];
  const cells = servers.map((id) => ({
    text: shards.includes(id) ? `${shardLabel(id, shards).split(' ', 2).join(', ')}, …` : 'none',
    details: acceptors.includes(id) ? ['acceptor'] : [],
  }));
  return {
    kind: 'grid',
    columns: servers.map((id) => ({ label: id, node: id })),
    rows: [{ label: 'keys', cells }],
  };
};
