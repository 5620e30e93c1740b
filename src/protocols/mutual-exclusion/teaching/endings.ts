import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  type NodeId,
  type OperationRecord,
  operationIdOf,
} from '../../../kit/internal.ts';
import { algorithmOf } from '../algorithm/node.ts';
import type { Server } from '../algorithm/state.ts';

type Cluster = ClusterView<Server>;

/** Returns two servers that have been in the critical section together since the last action, if any. */
const findOverlap = (cluster: Cluster): readonly NodeId[] => {
  const notes = cluster
    .notes('enter', 'exit')
    .filter(({ atMicros }) => atMicros >= cluster.actedAtMicros);
  const index = notes.findIndex(
    ({ id }, each) => id === 'enter' && notes[each + 1]?.id === 'enter',
  );
  return index < 0 ? [] : notes.slice(index, index + 2).map(({ node }) => node);
};

/** Whether a server has released the lock that it had got by a given time, even if it now holds it again. */
const hasReleased = (cluster: Cluster, id: NodeId, byMicros: number): boolean =>
  cluster
    .notes('enter', 'exit')
    .findLast((note) => note.node === id && (note.id === 'exit' || note.atMicros <= byMicros))
    ?.id === 'exit';

/** Says which server has entered the critical section for a request, even if its client had given up by then. */
export const fate = (
  { answeredBy, client, completedAtMicros, id, operation, outcome }: OperationRecord,
  cluster: Cluster,
): Fate | null => {
  if (operation.kind !== 'lock()' || outcome === 'open') return null;
  const entry =
    outcome === 'ok'
      ? { node: answeredBy, atMicros: completedAtMicros }
      : cluster
          .notes('enter')
          .find(({ before: { clients } }) => clients[0] && operationIdOf(clients[0]) === id);
  if (!entry?.node) return null;
  const isReleased = hasReleased(cluster, entry.node, entry.atMicros ?? Number.POSITIVE_INFINITY);
  return {
    kind: 'served',
    effect: 'done',
    label: 'Granted',
    holders: null,
    nodes: [entry.node],
    text: `${entry.node} got the lock for ${client}${isReleased ? ', and has since released it' : ''}.`,
  };
};

/** Reports a violation, or says who holds the lock and who waits for it. */
export const condition = (cluster: Cluster): Condition => {
  const overlap = findOverlap(cluster);
  if (overlap.length > 0)
    return {
      kind: 'overlap',
      label: 'Two holders',
      harm: 'damage',
      nodes: overlap,
      text: `${formatServers(overlap)} were in the critical section together, which violates mutual exclusion.`,
    };
  const waiter = cluster.running.find(({ state }) => state.role === 'wanted');
  if (waiter) {
    const { id, state } = waiter;
    const missing = algorithmOf(state.self)
      .needs(state)
      .filter((each) => !state.permissions.includes(each));
    const turn =
      state.self.parameters.algorithm === 'ring'
        ? 'the token'
        : 'an earlier request to be released';
    return {
      kind: 'waiting',
      label: 'Blocked',
      overridesFate: true,
      harm: 'blocked',
      nodes: [id],
      value: missing.join(),
      text: `${id} waits indefinitely for ${missing.length > 0 ? `permission from ${formatServers(missing)}` : turn}.`,
    };
  }
  const nodes = cluster.where(({ role }) => role === 'held');
  if (nodes.length > 0)
    return {
      kind: 'held',
      label: 'Lock is held',
      harm: null,
      nodes,
      text: `${formatServers(nodes, 'is', 'are')} in the critical section.`,
    };
  const isWhole =
    cluster.running.length === cluster.servers.length && cluster.world.cutLinks().length === 0;
  const isStuck =
    !isWhole &&
    cluster.running.every(({ id, state }) =>
      state.self.parameters.algorithm === 'ring'
        ? cluster.running.length < cluster.servers.length
        : algorithmOf(state.self)
            .needs(state)
            .some((each) => !cluster.reachableFrom(id).includes(each)),
    );
  return {
    kind: 'free',
    label: isStuck ? 'Next request waits' : 'Lock is free',
    harm: isStuck ? 'blocked' : null,
    text: `No running server holds or wants the lock now.${isWhole ? '' : ' A request that needs an unreachable server will wait for it.'}`,
  };
};
