import {
  type ClusterView,
  type Condition,
  type Fate,
  inNodeOrder,
  keysOf,
  type NodeId,
  type OperationRecord,
  say,
} from '../../../kit/internal.ts';
import { userWrite } from './fates.ts';
import { OVERWRITTEN, reachOf, serversWhere, tenseOfLoss } from './reach.ts';

/** Returns the servers that should store a key. */
type Placement<Server> = (server: Server, key: string) => readonly NodeId[];

const filterReplicas = <Server>(
  members: ClusterView<Server>['servers'],
  key: string,
  placement: Placement<Server> | undefined,
): ClusterView<Server>['servers'] =>
  members.filter(({ id, state }) => placement?.(state, key).includes(id) ?? true);

/** How to find one write at a server. */
interface WriteLookup<Server> {
  /** Also true of a server that has since replaced it. */
  readonly hasApplied: (server: Server) => boolean;
  readonly stores: (server: Server) => boolean;
  readonly placement?: Placement<Server> | undefined;
}

/** Says how far a write has spread among its replicas. A replica that has a later version counts as reached. */
export const spreadFate = <Server>(
  request: OperationRecord,
  cluster: ClusterView<Server>,
  { hasApplied, placement, stores }: WriteLookup<Server>,
): Fate | null => {
  const { id: value, operation, outcome } = request;
  const replicas = filterReplicas(cluster.servers, keysOf(operation)[0] ?? '', placement);
  const missing = replicas.filter(({ state }) => !hasApplied(state)).map(({ id }) => id);
  const nodes = replicas.map(({ id }) => id).filter((id) => !missing.includes(id));
  const write = userWrite(request);
  const holders = serversWhere(cluster, stores);
  // A replica that was down while the others replaced the write does not revive it by restarting.
  const isCurrent = cluster.running.some(
    ({ incarnation, state }) => incarnation === 0 && stores(state),
  );
  const isReplaced = !isCurrent && nodes.some((id) => !holders.includes(id));
  const reach = {
    ...reachOf(cluster, 'Replicated', holders, missing),
    ...(isReplaced && OVERWRITTEN),
  };
  const sequel = isReplaced ? ' Another write has since replaced it.' : '';
  if (outcome !== 'ok')
    return nodes.length === 0
      ? null
      : {
          kind: 'unacknowledged',
          mentionsReply: true,
          ...reach,
          nodes,
          value,
          ...say`${write} was not acknowledged, but has reached ${{ nodes }}${isReplaced ? '' : ', so a later read that succeeds may return it'}.${sequel}`,
        };
  return missing.length === 0
    ? {
        kind: 'replicated',
        ...reach,
        nodes,
        value,
        ...say`${write} was acknowledged, and has reached all its replicas: ${{ nodes }}.${sequel}`,
      }
    : {
        kind: 'partly-replicated',
        ...reach,
        nodes: missing,
        value,
        ...say`${write} was acknowledged, but is missing at ${{ nodes: missing }}.${sequel}`,
      };
};

/** Lists the writes with which a client has itself replaced one of its writes. Losing a conflict to them is no loss. */
export const ownSuccessorsOf = (
  { client, invokedByEvent, operation }: OperationRecord,
  { requests }: Pick<ClusterView, 'requests'>,
): readonly OperationRecord[] =>
  requests.filter(
    (later) =>
      later.client === client &&
      later.invokedByEvent > invokedByEvent &&
      [operation, later.operation].every(({ kind }) => kind === 'put' || kind === 'delete') &&
      keysOf(later.operation)[0] === keysOf(operation)[0],
  );

/** Reports a write that has lost a conflict at some servers. */
export const discardedFate = (
  request: OperationRecord,
  cluster: Pick<ClusterView, 'world'>,
  servers: readonly NodeId[],
  holders: readonly NodeId[],
  reason: string,
): Fate => {
  const nodes = inNodeOrder([...new Set(servers)]);
  return {
    kind: 'discarded',
    effect: 'discarded',
    label: 'Discarded',
    holders,
    nodes,
    value: request.id,
    cause: reason,
    ...say`${userWrite(request)} ${request.outcome === 'ok' ? 'was acknowledged, but' : 'was not acknowledged, and'} ${tenseOfLoss(cluster, holders)} discarded: ${reason}.`,
  };
};

/** What the comparison of a store's replicas needs to know. */
export interface StoreComparison<Server> {
  readonly entries: (server: Server) => Iterable<readonly [key: string, value: string | null]>;
  readonly placement?: Placement<Server>;
  /** Lists the keys of which a server keeps several concurrent versions. */
  readonly siblingKeys?: (server: Server) => readonly string[];
  /** A sentence on what, if anything, repairs a difference. */
  readonly repair: string;
  /** A sentence on which requests can be served during a fault. */
  readonly availability: string;
  /** A sentence on what the only running server can still do, if it needs no other. */
  readonly alone?: string | undefined;
}

/** Says whether the running replicas of each key have the same value. */
export const compareStores = <Server>(
  { requests, running, servers, world }: ClusterView<Server>,
  { alone, availability, entries, placement, repair, siblingKeys }: StoreComparison<Server>,
): Condition | null => {
  if (running.length === 0) return null;
  const stores = new Map(running.map(({ id, state }) => [id, new Map(entries(state))]));
  for (const key of new Set([...stores.values()].flatMap((store) => [...store.keys()]))) {
    const nodes = filterReplicas(running, key, placement).map(({ id }) => id);
    const values = nodes.map((id) => stores.get(id)?.get(key) ?? 'unset');
    const [value = '', otherValue, third] = new Set(values);
    const holding = (held: string): readonly NodeId[] =>
      nodes.filter((_, index) => values[index] === held);
    if (otherValue !== undefined)
      return {
        kind: 'differ',
        label: 'Replicas differ',
        harm: 'divergence',
        nodes,
        value: key,
        ...say`The value of ${{ key }} ${third === undefined ? say`is ${{ value }} at ${{ nodes: holding(value) }}, but ${{ otherValue }} at ${{ others: holding(otherValue) }}` : 'differs from replica to replica'}. ${repair}`,
      };
  }
  const [key] = running.flatMap(({ state }) => siblingKeys?.(state) ?? []);
  if (key !== undefined)
    return {
      kind: 'siblings',
      label: 'Siblings',
      harm: null,
      value: key,
      isImplied: requests.at(-1)?.operation.kind === 'get',
      ...say`The replicas keep the versions of ${{ key }} as siblings, until a client reads and overwrites them.`,
    };
  const isHealthy = running.length === servers.length && world.cutLinks().length === 0;
  return {
    kind: 'agree',
    label: 'Converged',
    harm: null,
    isImplied: true,
    text: isHealthy
      ? 'The replicas have the same value for every key.'
      : running.length > 1
        ? `The running replicas have the same values. ${availability}`
        : (alone ?? 'Only one server is running, so no write can be replicated.'),
  };
};
