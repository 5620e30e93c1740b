/** A session protects a client from missing its own write, but not that of another user in its region. */

import type { NodeId } from '../../sim/data/identifiers.ts';
import { regionIndexOf } from '../../sim/scenario/regions.ts';
import { clientSettingsOf } from '../../sim/world/nodes.ts';
import type { Drill } from './drill.ts';
import type { Failure } from './failure.ts';

/** A drill and its failure with one more client. */
interface SecondSession {
  readonly drill: Drill;
  readonly failure: Failure;
  readonly writer: NodeId;
}

/** Adds a writer beside a client. Returns null if clients have no sessions, so that one stands for all. */
export const addSession = (
  drill: Drill,
  failure: Failure,
  client: NodeId,
): SecondSession | null => {
  const { clients, protocol, setup } = drill;
  const { regions } = setup;
  if (!regions || clientSettingsOf(protocol, setup).tokens !== 'session') return null;
  const writer = `c${clients.length + 1}`;
  const names = regions.names.map((region, index) => {
    const nodes = region.nodes.filter((id) => id !== writer);
    return {
      ...region,
      nodes: index === regionIndexOf(regions, client) ? [...nodes, writer] : nodes,
    };
  });
  return {
    writer,
    drill: {
      ...drill,
      clients: [...clients, writer],
      entryCache: new Map(),
      setup: {
        ...setup,
        // A client added by hand gets no column in a table that is opened from this run.
        clients: [...setup.clients, { ...setup.clients[clients.indexOf(client)], byHand: true }],
        regions: { ...regions, names },
      },
    },
    failure: failure.clients.includes(client)
      ? { ...failure, clients: [...failure.clients, writer] }
      : failure,
  };
};
