import {
  clusterMembersOf,
  connectedComponents,
  currentLeader,
  currentReadServer,
  cutLinksOf,
  listTopologyLinks,
  type NetworkComponent,
  planLinkChanges,
  withLinksCut,
} from '../../narration/cluster.ts';
import { describeClient } from '../../sim/clients/client.ts';
import { isRead, type OperationKind } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import { formatShortcut } from '../../text/shortcut.ts';
import { HEAL_SHORTCUT } from '../commands/heal-shortcut.ts';

/** The number of clients beyond which none is added automatically, because the stage has no room for more. */
export const MAX_AUTO_ADDED_CLIENTS = 8;

/**
 * The number of busy clients on one side of a partition at which further requests queue. Two are enough for requests to
 * compete.
 */
const CLIENTS_PER_SIDE = 2;

/** The client and server chosen for an operation, or the reason there are none. */
export type RequestRoute =
  | {
      readonly kind: 'asks';
      readonly client: NodeId;
      /** The server to send to. If null, the client chooses the server. */
      readonly to: NodeId | null;
    }
  /** A new client must join on the target server's side of the partition. */
  | {
      readonly kind: 'joins';
      readonly client: NodeId;
      readonly to: NodeId;
      /** The link cuts to apply before the request, which confine the new client to its server's side. */
      readonly before: readonly Intervention[];
    }
  | { readonly kind: 'nobody'; readonly why: string };

/** Whether a client and a server can reach each other. */
export const isConnected = (world: WorldView, client: NodeId, server: NodeId): boolean =>
  !world.isCut(client, server) && !world.isCut(server, client);

/**
 * Returns the default server: the leader, or else the first running server, in the largest
 * component.
 */
const usualServer = (run: Run, parts: readonly NetworkComponent[]): NodeId | null => {
  const leader = currentLeader(run);
  // In a leaderless protocol, avoid a server that is already handling a proposal, so that a second proposal competes
  // with the first instead of queuing behind it.
  const { protocol, world } = run;
  const isLeaderless = protocol.needsLeader === false && protocol.operations.includes('propose');
  const busy = isLeaderless
    ? parts
        .flatMap(({ clients }) => clients)
        .flatMap((id) => describeClient(world.node(id).state).open?.target ?? [])
    : [];
  if (leader !== null && !busy.includes(leader.id)) return leader.id;
  const bySize = [...parts].sort((one, other) => other.servers.length - one.servers.length);
  const runs = (id: NodeId): boolean => run.world.node(id).status === 'up';
  const running = bySize.flatMap(({ servers }) => servers).filter(runs);
  return running.find((id) => !busy.includes(id)) ?? running[0] ?? null;
};

const declarationOf = ({ protocol }: Run, kind: OperationKind) =>
  protocol.namedOperations?.find((each) => each.kind === kind);

/**
 * Returns the running server in `among` that the protocol prefers for a kind of operation. Returns null if there is no
 * such server, in which case the usual default is the leader.
 */
export const preferredServer = (
  run: Run,
  kind: OperationKind,
  among: readonly NodeId[] = clusterMembersOf(run.world).servers,
): NodeId | null => {
  const canServe = declarationOf(run, kind)?.canServe;
  if (canServe === undefined) return isRead(kind) ? currentReadServer(run, among) : null;
  const able = among.filter((id) => {
    const { state, status } = run.world.node(id);
    return status === 'up' && canServe(state);
  });
  return currentLeader(run, able)?.id ?? able[0] ?? null;
};

/** Describes the server that receives operations by default. */
export const defaultServerText = (run: Run, kind: OperationKind = 'put'): string =>
  preferredServer(run, kind) ??
  (currentLeader(run) === null ? 'the first running server' : 'the leader');

/** Whether a node has crashed or was removed. */
export const isDown = (world: WorldView, id: NodeId): boolean => {
  const { status } = world.node(id);
  return status === 'down' || status === 'removed';
};

const nobody = (why: string): RequestRoute => ({ kind: 'nobody', why });

const NO_SERVER = 'No server is running. Restart one first.';

const downText = (server: NodeId): string =>
  `${server} is down and cannot take requests. Select another server, or restart it.`;

/** The client and server that the caller wants for a request. A null field is chosen automatically. */
export interface RequestEndpoints {
  readonly client: NodeId | null;
  readonly server: NodeId | null;
  /** Set if the page, and not the user, chose the server. */
  readonly isSuggested?: boolean;
}

/**
 * Returns true if the client should choose the server: the nodes are placed in regions, where a client uses its nearest
 * server, and the user has not named one.
 */
export const isServerLeftToClient = (
  { scenario }: Run,
  { isSuggested, server }: RequestEndpoints,
  kind: OperationKind,
): boolean =>
  isPlaced(scenario) && kind !== 'administer' && (server === null || isSuggested === true);

/** Routes a given client's request to the named server, or lets the client choose one. */
const clientAsks = ({ world }: Run, client: NodeId, server: NodeId | null): RequestRoute => {
  const asks: RequestRoute = { kind: 'asks', client, to: server };
  if (server === null) {
    const running = clusterMembersOf(world).servers.filter((id) => !isDown(world, id));
    if (running.length === 0) return nobody(NO_SERVER);
    return running.some((id) => isConnected(world, client, id))
      ? asks
      : nobody(
          `${client} cannot reach any running server. Heal its links first (${formatShortcut(HEAL_SHORTCUT)}).`,
        );
  }
  if (isDown(world, server)) return nobody(downText(server));
  return isConnected(world, client, server)
    ? asks
    : nobody(
        `${client} cannot reach ${server}: the link is cut. Heal it first (${formatShortcut(HEAL_SHORTCUT)}).`,
      );
};

/**
 * Returns the client whose queue is likely to move first. It prefers a client whose open request is not blocked, and
 * then the shortest queue.
 */
const leastBlocked = (world: WorldView, clients: readonly NodeId[]): NodeId | undefined =>
  clients
    .map((id) => {
      const { open, queue } = describeClient(world.node(id).state);
      const isBlocked =
        open !== null &&
        (open.attempts > 1 ||
          world.node(open.target).status !== 'up' ||
          !isConnected(world, id, open.target));
      return { id, isBlocked, queued: queue.length };
    })
    .sort((a, b) => Number(a.isBlocked) - Number(b.isBlocked) || a.queued - b.queued)[0]?.id;

/** Routes a request through a new client on its server's side. */
export const routeNewClient = (run: Run, to: NodeId): Extract<RequestRoute, { kind: 'joins' }> => {
  const { world, scenario } = run;
  const members = clusterMembersOf(world);
  const cuts = cutLinksOf(world, members);
  const parts = connectedComponents(members, cuts, listTopologyLinks(run, members.servers));
  const part = parts.find(({ servers }) => servers.includes(to));
  const joining: NodeId = `c${scenario.clients.length + 1}`;
  const beyond = members.servers.filter((id) => part !== undefined && !part.servers.includes(id));
  const wanted = withLinksCut(
    cuts,
    beyond.map((id) => [joining, id] as const),
  );
  const after = { ...members, clients: [...members.clients, joining] };
  return { kind: 'joins', client: joining, to, before: planLinkChanges(after, cuts, wanted) };
};

/**
 * Chooses an operation's server (by default the leader) and client (by default an idle one on that server's
 * side, or a new one). Once enough clients are busy there, the request queues at one of them.
 */
export const routeRequest = (
  run: Run,
  { client: named, server }: RequestEndpoints,
  kind: OperationKind = 'put',
): RequestRoute => {
  if (named !== null) return clientAsks(run, named, server);
  const { world, scenario } = run;
  const members = clusterMembersOf(world);
  const cuts = cutLinksOf(world, members);
  const parts = connectedComponents(members, cuts, listTopologyLinks(run, members.servers));
  const chosen = server ?? preferredServer(run, kind);
  const unserved = declarationOf(run, kind)?.unserved;
  if (chosen === null && unserved !== undefined) return nobody(unserved);
  const to = chosen ?? usualServer(run, parts);
  if (to === null) return nobody(NO_SERVER);
  if (isDown(world, to)) return nobody(downText(to));
  const part = parts.find(({ servers }) => servers.includes(to));
  const here = (part?.clients ?? []).filter(
    (id) => world.node(id).status === 'up' && isConnected(world, id, to),
  );
  const isIdle = (id: NodeId): boolean => {
    const { open, queue } = describeClient(world.node(id).state);
    return open === null && queue.length === 0;
  };
  const hasNoWorkload = (id: NodeId): boolean =>
    scenario.clients[Number(id.slice(1)) - 1]?.workload === undefined;
  const idle = here.filter(isIdle);
  const client = idle.find(hasNoWorkload) ?? idle[0];
  const busy = here.filter((id) => hasNoWorkload(id) && !isIdle(id));
  const opening = scenario.clients.filter(({ byHand, workload }) => !byHand && !workload).length;
  const isSideFull = busy.length >= Math.max(CLIENTS_PER_SIDE, opening);
  if (client !== undefined && !isSideFull) return { kind: 'asks', client, to };
  if (isSideFull || scenario.clients.length >= MAX_AUTO_ADDED_CLIENTS) {
    const queuing = leastBlocked(world, isSideFull ? busy : here);
    // Name no server for a queued request. The leader may change before the request is sent, and the client will then
    // know the new leader.
    const followsLeader = chosen === null && run.protocol.needsLeader === true;
    return queuing === undefined
      ? nobody(
          `No client is on the side of ${to}, and there are ${MAX_AUTO_ADDED_CLIENTS} already. Heal first (${formatShortcut(HEAL_SHORTCUT)}).`,
        )
      : { kind: 'asks', client: queuing, to: followsLeader ? null : to };
  }
  return routeNewClient(run, to);
};
