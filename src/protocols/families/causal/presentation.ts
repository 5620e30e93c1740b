import {
  byNodeNumber,
  describeClient,
  describeObstacles,
  explainWait,
  type Figure,
  type FigureInput,
  formatCount,
  type GraphVertex,
  type NodeId,
  type NodeState,
  type Protocol,
  recentEvents,
  type Surroundings,
  type Wait,
} from '../../../kit/internal.ts';
import { nameServedKeys } from '../stores/served-keys.ts';
import { ClientHistory, type ClientWrite } from './client-history.ts';
import { centreOf, formatCentre, layoutOf } from './data-centres.ts';
import { type QueueState, queueBacklog } from './queues.ts';
import { formatWrite, type VersionedStore } from './store.ts';

const MAX_CLIENTS = 4;
const MAX_WRITES = 8;

/** Returns the session tokens of the first few recently active clients that have one. */
export const sessionTokens = <Token>(input: FigureInput): readonly (readonly [NodeId, Token])[] => {
  const tokens = new Map<NodeId, unknown>();
  for (const { after, node } of recentEvents(input))
    if (after !== null && node?.startsWith('c')) tokens.set(node, describeClient(after).tokens['']);
  return [...tokens]
    .filter((entry): entry is [NodeId, Token] => entry[1] !== undefined)
    .sort(([a], [b]) => byNodeNumber(a, b))
    .slice(0, MAX_CLIENTS);
};

const createHistory = (): ClientHistory => new ClientHistory();

/** Returns the most recently written keys, in alphabetical order. */
export const recentKeys = (
  logs: readonly VersionedStore['log'][],
  count: number,
): readonly string[] =>
  [
    ...new Set(
      logs
        .flatMap((log) => log.slice(log.length - 4 * MAX_WRITES))
        .sort((a, b) => b.time - a.time)
        .map(({ key }) => key),
    ),
  ]
    .slice(0, count)
    .sort();

/** Returns the graph of the latest requested writes, with an arrow from each direct dependency. */
export const dependencyFigure = (input: FigureInput): Figure => {
  const writes = [...(input.observe(createHistory)?.writes.values() ?? [])].slice(-MAX_WRITES);
  const layers = new Map<ClientWrite, number>();
  const vertices = writes.map((write): GraphVertex => {
    const layer = Math.max(0, ...write.dependencies.map((each) => (layers.get(each) ?? -1) + 1));
    const text = formatWrite(write);
    layers.set(write, layer);
    return { id: write.id, text, details: [`by ${write.client}`], colour: { value: text }, layer };
  });
  const edges = writes.flatMap(({ dependencies, id }) =>
    dependencies.filter((each) => layers.has(each)).map((each) => ({ from: each.id, to: id })),
  );
  return {
    id: 'causal-order',
    title: 'Causal order',
    diagrams:
      writes.length > 0
        ? [{ kind: 'graph', direction: 'down', isHistory: true, vertices, edges }]
        : [],
    notes: [
      writes.length > 0
        ? 'Writes with no path between them are concurrent.'
        : 'No client has written yet.',
    ],
  };
};

/** Explains each replication queue that has unacknowledged messages. */
export const explainBacklog = (
  state: Readonly<QueueState<unknown>>,
  around: Surroundings,
): readonly Wait[] =>
  queueBacklog(state).map(([peer, count]) => ({
    ...explainWait(
      `Why does ${around.id} still have ${formatCount(count, 'message')} queued for ${peer}?`,
      `a message is resent until it is acknowledged, and ${describeObstacles([peer], around)}`,
    ),
    statement: `for ${peer} to acknowledge ${formatCount(count, 'message')}`,
    peers: [peer],
  }));

/**
 * Builds `describePart` for a store that needs all servers of one data centre to serve every key.
 * `writersOf` lists the servers that must store a write before its client gets a reply.
 */
export const describeCentrePart =
  (
    of: (state: NodeState) => {
      readonly self: Parameters<typeof layoutOf>[0] & {
        readonly id: NodeId;
        readonly peers: readonly NodeId[];
      };
    },
    writersOf: (state: NodeState, key: string) => readonly NodeId[],
  ): Protocol['describePart'] =>
  (size, total, live = [], _rulesOff, keys) => {
    if (size === 0) return { text: 'has no running server', brief: 'down', able: false };
    const servers = live.map((state) => of(state).self);
    const inWholeCentres = servers.filter((self) => {
      const layout = layoutOf(self);
      return self.peers.every(
        (peer) =>
          centreOf(layout, peer) !== centreOf(layout, self.id) ||
          servers.some(({ id }) => id === peer),
      );
    });
    const centres = new Set(
      inWholeCentres.map((self) => formatCentre(centreOf(layoutOf(self), self.id))),
    );
    if (size === total || (centres.size > 0 && inWholeCentres.length === servers.length))
      return { text: 'can read and write', brief: 'available', able: true };
    // A server of an incomplete data centre does not turn to another one.
    const text =
      centres.size === 0
        ? 'can serve some keys'
        : `can serve all keys only in ${[...centres].join(', ')}`;
    return nameServedKeys(
      { text, brief: 'some keys', able: 'partly' },
      'write',
      centres.size === 0 ? keys : [],
      (key) =>
        live.some((state) => {
          const writers = writersOf(state, key);
          return (
            writers.length > 0 && writers.every((writer) => servers.some(({ id }) => id === writer))
          );
        }),
    );
  };
