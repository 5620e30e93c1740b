import { isRead, keyOf, type Operation } from '../clients/operation.ts';
import type { NodeId } from '../data/identifiers.ts';
import { linkBetween } from './network.ts';
import type { NodeRuntime, WorldState } from './state.ts';

/**
 * Lists the running servers that a client can reach, nearest first. Those that can serve the operation come before
 * the others. The client learns of a leader only from a redirect.
 */
export const nearestServers = (
  world: WorldState,
  client: NodeRuntime,
  operation: Operation,
): readonly NodeId[] => {
  const { protocol, scenario } = world;
  const key = keyOf(operation);
  const canServe = protocol.namedOperations?.find(({ kind }) => kind === operation.kind)?.canServe;
  const prefers = scenario.clients[Number(client.id.slice(1)) - 1]?.prefers;
  return world.nodes
    .flatMap((server) => {
      const { id, kind, state, status } = server;
      if (kind !== 'server' || status !== 'up' || state === null) return [];
      const [there, back] = [
        linkBetween(world, client, server),
        linkBetween(world, server, client),
      ];
      if (there.cut || back.cut) return [];
      const isUnable =
        canServe?.(state) === false ||
        (key !== null && protocol.replicasOfKey?.(state, key).includes(id) === false) ||
        (!isRead(operation.kind) && protocol.describeNode(state).isReadOnly === true);
      const tripMicros = there.settings.latencyMicros[0] + back.settings.latencyMicros[0];
      return { id, isUnable, tripMicros };
    })
    .sort(
      (a, b) =>
        Number(a.isUnable) - Number(b.isUnable) ||
        a.tripMicros - b.tripMicros ||
        Number(b.id === prefers) - Number(a.id === prefers),
    )
    .map(({ id }) => id);
};
