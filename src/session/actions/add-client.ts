import { runOptions } from '../../scenario/run-options.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { regionIndexOf } from '../../sim/scenario/regions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { currentBranch } from '../branches/branches.ts';
import { seekOnOpen } from '../playback/seek.ts';
import type { Session } from '../store.ts';

/** The maximum number of events that are replayed to add a node. The replay blocks the page. */
export const MAX_REPLAYED_EVENTS = 100_000;

/**
 * Returns the scenario with one more client, which prefers the given server. If the nodes are placed in regions, the
 * client joins that server's region.
 */
export const withAddedClient = (scenario: Scenario, prefers: NodeId): Scenario => {
  const { regions } = scenario;
  const clients = [...scenario.clients, { prefers, byHand: true } as const];
  if (!regions?.placed) return { ...scenario, clients };
  const names = regions.names.map((region, index) =>
    index === regionIndexOf(regions, prefers)
      ? { ...region, nodes: [...region.nodes, `c${clients.length}`] }
      : region,
  );
  return { ...scenario, clients, regions: { ...regions, names } };
};

/** Replays the run to the current time with an extra idle client. Returns null if the run is too long. */
export const withOneMoreClient = (run: Run, prefers: NodeId, session: Session): Run | null => {
  const { scenario, protocol } = run;
  const place = session.currentPlace();
  if (place === null || run.eventCount > MAX_REPLAYED_EVENTS) return null;
  const joined = Run.start(protocol, withAddedClient(scenario, prefers), {
    ...runOptions,
    authored: currentBranch(session.treeNow()).authored,
  });
  const { atMicros } = place;
  // The new client's start adds one event.
  const eventCount = place.eventCount === null ? null : place.eventCount + 1;
  return seekOnOpen(joined, { atMicros, eventCount }, Number.POSITIVE_INFINITY) ? joined : null;
};
