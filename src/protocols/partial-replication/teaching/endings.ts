import {
  type ClusterView,
  type Condition,
  formatServers,
  type NodeId,
  operationIdOf,
} from '../../../kit/internal.ts';
import { causalCondition, causalFate } from '../../families/causal/endings.ts';
import { queueBacklog } from '../../families/causal/queues.ts';
import type { FateReader } from '../../families/stores/fates.ts';
import { serversWhere } from '../../families/stores/reach.ts';
import { replicasOf, type Server } from '../algorithm/state.ts';

const placement = ({ self }: Server, key: string): readonly NodeId[] => replicasOf(self, key);

/** Says which sites have a write, or why a read has no answer. */
export const fate: FateReader<Server> = (request, cluster) => {
  const { id: value, operation, outcome } = request;
  if (operation.kind !== 'get' || outcome === 'ok') {
    const claim = causalFate(request, cluster, placement);
    // A write that no site has applied can still be queued or held back.
    const holders = serversWhere(
      cluster,
      (site) =>
        site.waiting.some(({ id }) => id === value) ||
        (site.self.id === request.answeredBy && queueBacklog(site).length > 0),
    );
    return claim?.effect === 'lost' && holders.length > 0
      ? {
          ...claim,
          effect: 'done',
          label: 'Not replicated',
          holders,
          missing: (claim.nodes ?? []).filter((id) => !holders.includes(id)),
        }
      : claim;
  }
  const read = `Your read of ${operation.key} gets no answer`;
  const nodes = cluster.where(({ fetches }) =>
    [...fetches.values()].some((each) => operationIdOf(each.request) === value),
  );
  if (nodes.length > 0)
    return {
      kind: 'delayed',
      effect: 'pending',
      label: 'Held back',
      holders: null,
      nodes,
      value,
      text: `${read}: ${formatServers(nodes, 'lacks', 'lack')} an update in the client’s causal past.`,
    };
  const remoteRead = cluster.notes('remote-read').find((note) => note.operation === value);
  return remoteRead &&
    !placement(remoteRead.server, operation.key).some((id) =>
      cluster.reachableFrom(remoteRead.node).includes(id),
    )
    ? {
        kind: 'no-copy',
        effect: 'pending',
        label: 'No copy in reach',
        holders: null,
        nodes: [remoteRead.node],
        value,
        text: `${read}: ${remoteRead.node} reaches no site that stores it.`,
      }
    : null;
};

/** Names an update that is held back or queued, or compares the replicas. */
export const condition = (cluster: ClusterView<Server>): Condition | null => {
  const claim = causalCondition(cluster, {
    placement,
    held: ({ waiting }) => waiting,
    repair: 'An update stays queued until its replica has it.',
    availability: 'Any site accepts a write, but a read must reach a site that stores the key.',
    alone:
      'The only running site still accepts writes, and serves reads of the keys that it stores.',
  });
  const nodes = cluster.where((site) => queueBacklog(site).length > 0);
  return claim?.kind === 'agree' && nodes.length > 0
    ? {
        kind: 'queued',
        label: 'Queued',
        harm: null,
        nodes,
        text: `${formatServers(nodes, 'keeps', 'keep')} resending UPDATE until every replica has acknowledged it.`,
      }
    : claim;
};
