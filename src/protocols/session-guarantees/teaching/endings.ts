import {
  type ClusterView,
  type Condition,
  formatServers,
  operationIdOf,
} from '../../../kit/internal.ts';
import { causalCondition, causalFate } from '../../families/causal/endings.ts';
import { laggingEntries } from '../../families/causal/vectors.ts';
import type { FateReader } from '../../families/stores/fates.ts';
import { failedCheck } from '../algorithm/sessions.ts';
import type { Server } from '../algorithm/state.ts';

/** Says how far a write has spread, or which guarantee delays a request. */
export const fate: FateReader<Server> = (request, cluster) => {
  for (const { id, state } of cluster.running) {
    const message = state.waiting.get(request.client);
    const check =
      message && operationIdOf(message.request) === request.id && failedCheck(state, message);
    if (check)
      return {
        kind: 'delayed',
        effect: 'pending',
        label: 'Held back',
        holders: null,
        nodes: [id],
        value: request.id,
        text: `Your request gets no answer: ${id} lacks a write from ${formatServers(laggingEntries(state.vector, check.needed))}, and must guarantee ${check.name}.`,
      };
  }
  return causalFate(request, cluster);
};

/** Says whether the replicas have converged. */
export const condition = (cluster: ClusterView<Server>): Condition | null =>
  causalCondition(cluster, {
    repair: 'Anti-entropy repairs only replicas that can communicate.',
    availability: 'Each can serve any session whose reads and writes it already has.',
    alone:
      'The only running server still serves any session whose reads and writes it already has.',
  });
