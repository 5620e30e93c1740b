/**
 * Adds a second client to a region. A session protects a client from missing its own write, but not from missing
 * another client's write in the same region.
 */

import type { NodeId } from '../../sim/data/identifiers.ts';
import { regionIndexOf } from '../../sim/scenario/regions.ts';
import { clientSettingsOf } from '../../sim/world/nodes.ts';
import type { RegionOrServerFailure } from './failure.ts';
import type { FailureTrialSetup } from './trial-setup.ts';

/** A trial setup and its failure, extended with one more client. */
interface SecondSession {
  readonly trialSetup: FailureTrialSetup;
  readonly failure: RegionOrServerFailure;
  readonly writer: NodeId;
}

/**
 * Adds a writing client in the same region as `client`. Returns null if the protocol's clients have no sessions, since
 * one client then represents all those in its region.
 */
export const addSecondWriter = (
  trialSetup: FailureTrialSetup,
  failure: RegionOrServerFailure,
  client: NodeId,
): SecondSession | null => {
  const { clients, protocol, setup } = trialSetup;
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
    trialSetup: {
      ...trialSetup,
      clients: [...clients, writer],
      entryCache: new Map(),
      setup: {
        ...setup,
        // Mark the client as added by hand, so that it gets no column in a table that is opened from this run.
        clients: [...setup.clients, { ...setup.clients[clients.indexOf(client)], byHand: true }],
        regions: { ...regions, names },
      },
    },
    failure: failure.clients.includes(client)
      ? { ...failure, clients: [...failure.clients, writer] }
      : failure,
  };
};
