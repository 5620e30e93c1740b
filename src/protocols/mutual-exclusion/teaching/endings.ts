import {
  type ClusterView,
  type Condition,
  type Fate,
  formatServers,
  type NodeId,
  type OperationRecord,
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

/** Says which server has entered the critical section for a request. */
export const fate = (
  { answeredBy, client, completedAtMicros, operation, outcome }: OperationRecord,
  cluster: Cluster,
): Fate | null =>
  operation.kind === 'lock()' && outcome === 'ok' && answeredBy !== null
    ? {
        kind: 'served',
        effect: 'done',
        label: 'Granted',
        holders: null,
        nodes: [answeredBy],
        text: `${answeredBy} got the lock for ${client}${hasReleased(cluster, answeredBy, completedAtMicros ?? Number.POSITIVE_INFINITY) ? ', and has since released it' : ''}.`,
      }
    : null;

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
