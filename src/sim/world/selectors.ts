import { describeClient } from '../clients/client.ts';
import type { NodeId } from '../data/identifiers.ts';
import { type Intervention, namedIn, withNodes } from '../scenario/intervention.ts';
import { regionIndexOf } from '../scenario/regions.ts';
import { clientIn, isSelector, matchesSeveral, placeIn, regionIn } from '../scenario/selector.ts';
import { getNode, type NodeRuntime, type WorldState } from './state.ts';

/** The nodes that each selector matched. */
export type SelectorMatches = Readonly<Record<string, readonly NodeId[]>>;

/** An intervention with its selectors resolved; null if a required selector matched nothing. */
export interface ResolvedIntervention {
  readonly intervention: Intervention | null;
  readonly met: SelectorMatches;
}

const runningServers = (world: WorldState): readonly NodeRuntime[] =>
  world.nodes.filter(
    ({ kind, status }) => kind === 'server' && (status === 'up' || status === 'paused'),
  );

/** Returns the running leaders, highest epoch first. */
const leadersIn = (world: WorldState): readonly NodeRuntime[] => {
  const { protocol } = world;
  const running = runningServers(world);
  if (protocol.leader !== undefined) {
    const named = protocol.leader(running);
    return running.filter(({ id }) => id === named);
  }
  return running
    .map((node) => ({ node, ...protocol.describeNode(node.state) }))
    .filter(({ leads }) => leads)
    .sort((one, other) => (other.epoch ?? 0) - (one.epoch ?? 0))
    .map(({ node }) => node);
};

const isCut = (from: NodeRuntime, to: NodeRuntime): boolean =>
  from.links[to.place]?.cut === true || to.links[from.place]?.cut === true;

/**
 * Returns a server's connected component: the running servers that it reaches over two-way links.
 */
const partOf = (server: NodeRuntime, running: readonly NodeRuntime[]): ReadonlySet<NodeRuntime> => {
  const part = new Set([server]);
  for (const member of part) {
    for (const other of running) if (!part.has(other) && !isCut(member, other)) part.add(other);
  }
  return part;
};

/** Returns the component that has a majority of all servers, or an empty list. */
const majoritySide = (world: WorldState): readonly NodeRuntime[] => {
  const running = runningServers(world);
  const all = world.nodes.filter(({ kind, status }) => kind === 'server' && status !== 'removed');
  const found = running.find((server) => 2 * partOf(server, running).size > all.length);
  return found === undefined ? [] : [...partOf(found, running)];
};

/** Returns the running servers with incoming messages in flight, those with the most first. */
const byArrivals = (world: WorldState): readonly NodeRuntime[] => {
  const arriving = new Map<number, number>();
  for (const item of world.queue.items()) {
    if (item.kind !== 'message' || item.diesAtMicros !== null) continue;
    arriving.set(item.toPlace, (arriving.get(item.toPlace) ?? 0) + 1);
  }
  const count = ({ place }: NodeRuntime): number => arriving.get(place) ?? 0;
  return runningServers(world)
    .filter((node) => count(node) > 0)
    .sort((one, other) => count(other) - count(one));
};

const serverOfClient = (world: WorldState, client: NodeId): NodeRuntime | undefined => {
  const node = getNode(world, client);
  if (node === undefined) return undefined;
  const { open, believes } = describeClient(node.state);
  const server = getNode(world, open?.target ?? believes);
  return server?.status === 'removed' ? undefined : server;
};

/** Returns the candidates for an unnumbered selector, best match first. */
const candidates = (world: WorldState, selector: string): readonly NodeRuntime[] => {
  const listed = (node: NodeRuntime | undefined): readonly NodeRuntime[] =>
    node === undefined ? [] : [node];
  switch (selector) {
    case 'leader':
      return leadersIn(world);
    case 'orderer':
      return listed(leadersIn(world)[0] ?? serverOfClient(world, 'c1'));
    case 'busiest':
      return byArrivals(world);
    case 'crashed':
      return world.nodes.filter(({ kind, status }) => kind === 'server' && status === 'down');
    case 'follower': {
      const [leader] = leadersIn(world);
      return runningServers(world).filter((node) => node !== leader);
    }
    case 'majority side':
      return inOrder(majoritySide(world));
    case 'minority side': {
      const majority = majoritySide(world);
      return majority.length === 0
        ? []
        : runningServers(world).filter((node) => !majority.includes(node));
    }
  }
  const client = clientIn(selector);
  if (client !== null) return listed(serverOfClient(world, client));
  const { regions } = world.scenario;
  const index = regions?.names.findIndex(({ name }) => name === regionIn(selector)) ?? -1;
  if (regions === undefined || index < 0) return [];
  return world.nodes.filter(
    ({ id, status }) => status !== 'removed' && regionIndexOf(regions, id) === index,
  );
};

const inOrder = (nodes: readonly NodeRuntime[]): readonly NodeRuntime[] =>
  nodes.toSorted((one, other) => one.place - other.place);

/** Returns the nodes that a selector currently matches. */
const meet = (world: WorldState, selector: string): readonly NodeId[] => {
  const [among, place] = placeIn(selector) ?? [selector, 1];
  const found = candidates(world, among);
  return (matchesSeveral(selector) ? found : found.slice(place - 1, place)).map(({ id }) => id);
};

/**
 * Resolves selectors against the current state, or returns null if there are none. Unmatched selectors
 * are dropped from partition groups.
 */
export const resolveSelectors = (
  world: WorldState,
  intervention: Intervention,
): ResolvedIntervention | null => {
  const selectors = namedIn(intervention).filter(isSelector);
  if (selectors.length === 0) return null;
  const met: SelectorMatches = Object.fromEntries(
    selectors.map((name) => [name, meet(world, name)]),
  );
  const one = (id: NodeId): NodeId | null =>
    isSelector(id) ? (matchesSeveral(id) ? null : (met[id]?.[0] ?? null)) : id;
  const several = (id: NodeId): readonly NodeId[] => (isSelector(id) ? (met[id] ?? []) : [id]);
  return { intervention: withNodes(intervention, one, several), met };
};
