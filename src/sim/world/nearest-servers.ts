import { isRead, keyOf, type Operation } from '../clients/operation.ts';
import type { CandidateServer } from '../clients/placed.ts';
import { isSwitchedOn } from '../scenario/engine-switches.ts';
import { linkBetween } from './network.ts';
import type { NodeRuntime, WorldState } from './state.ts';

/**
 * Lists the servers for a client's operation, nearest first. Those that can serve it come before the others. The
 * client knows which are down or cut off, but not which are paused, and learns of a leader only from a redirect.
 */
export const nearestServers = (
  world: WorldState,
  client: NodeRuntime,
  operation: Operation,
): readonly CandidateServer[] => {
  const { protocol, scenario } = world;
  const key = keyOf(operation);
  const canServe = protocol.namedOperations?.find(({ kind }) => kind === operation.kind)?.canServe;
  const prefers = scenario.clients[Number(client.id.slice(1)) - 1]?.prefers;
  return world.nodes
    .flatMap((server) => {
      const { id, kind, state, status } = server;
      if (kind !== 'server' || status === 'removed') return [];
      const [there, back] = [
        linkBetween(world, client, server),
        linkBetween(world, server, client),
      ];
      let reason: CandidateServer['reason'];
      if (status === 'down') reason = status;
      else if (there.cut || back.cut) reason = 'cut-off';
      else if (status === 'paused' && !isSwitchedOn(scenario, 'skipsUnreachableServers'))
        reason = status;
      const isUnable =
        canServe?.(state) === false ||
        (key !== null && protocol.replicasOfKey?.(state, key).includes(id) === false) ||
        (!isRead(operation.kind) && protocol.describeNode(state).isReadOnly === true);
      const tripMicros = there.settings.latencyMicros[0] + back.settings.latencyMicros[0];
      return { server: id, reason, isUnable, tripMicros };
    })
    .sort(
      (a, b) =>
        Number(a.isUnable) - Number(b.isUnable) ||
        a.tripMicros - b.tripMicros ||
        Number(b.server === prefers) - Number(a.server === prefers),
    );
};
