import {
  type EventRecord,
  type FigureBox,
  type FigureInput,
  type Figures,
  type GridDiagram,
  latestKey,
  nodeHeading,
  recentEvents,
  versionGraph,
} from '../../../kit/internal.ts';
import { dynamoNode } from '../algorithm/dynamo.ts';
import { replicasOf, type Server } from '../algorithm/replica.ts';
import {
  formatDot,
  formatItem,
  type Item,
  includes,
  type Version,
  type VersionVector,
  withDot,
  without,
} from '../algorithm/versions.ts';

const MAX_KEYS = 12;

const hintsFor = ({ hints }: Server, key: string) =>
  [...hints.values()].filter((hint) => hint.key === key);

const copiesOf = (server: Server, key: string): readonly Item[] =>
  [server.items.get(key), ...hintsFor(server, key).map(({ item }) => item)].filter(
    (item) => item !== undefined,
  );

const formatClock = (writes: VersionVector): string => {
  const entries = Object.entries(writes).flatMap(([node, [highest = 0, ...missing]]) => {
    let count = highest;
    while (missing.includes(count)) count -= 1;
    const gaps = missing.filter((each) => each < count);
    return count === 0
      ? []
      : `${node}: ${count}${gaps.length > 0 ? ` without ${gaps.join(' ')}` : ''}`;
  });
  return `[${entries.join(', ')}]`;
};

/** Records each write's context, which replicas do not keep, by its key and dot. */
const createContextLog = () => {
  const contexts = new Map<string, VersionVector>();
  const observe = ({ after }: EventRecord): void => {
    for (const { dot, context, operation } of dynamoNode.read(after)?.requests.values() ?? [])
      if (dot !== null) contexts.set(`${operation.key} ${formatDot(dot)}`, context);
  };
  return { contexts, observe };
};

/** Returns the stored and the recently replaced versions of a key, each with the writes that its client had read. */
const historyOf = (
  key: string,
  servers: readonly Server[],
  events: readonly EventRecord[],
  contexts?: ReadonlyMap<string, VersionVector>,
) => {
  const history = new Map<string, { readonly version: Version; readonly context: VersionVector }>();
  for (const server of [
    ...events.flatMap(({ after }) => dynamoNode.read(after) ?? []),
    ...servers,
  ]) {
    for (const { versions, known } of copiesOf(server, key))
      for (const version of versions) {
        const id = formatDot(version.dot);
        if (history.has(id)) continue;
        // Replicas keep one clock per key, so that is all there is for a write before the run.
        history.set(id, {
          version,
          context:
            contexts?.get(`${key} ${id}`) ??
            without(
              known,
              versions.map(({ dot }) => dot),
            ),
        });
      }
  }
  return [...history];
};

const replicaGrid = (
  input: FigureInput,
  servers: readonly Server[],
  keys: readonly string[],
): GridDiagram => ({
  kind: 'grid',
  // A role belongs to one key, so the cells show it and the headings show only faults.
  columns: servers.map(({ self: { id } }) => {
    const heading = nodeHeading(input, id);
    return heading.colour === 'bad' ? heading : { label: id, node: id };
  }),
  rows: keys.map((key) => ({
    label: key,
    cells: servers.map((server): FigureBox | null => {
      const { id, parameters, rules } = server.self;
      const [item] = copiesOf(server, key);
      if (item === undefined)
        return replicasOf(
          server,
          parameters,
          key,
          rules['dynamo/distinct-servers'] !== false,
        ).includes(id)
          ? { text: 'empty', style: 'dashed' }
          : null;
      const text = formatItem(key, item);
      const homes = hintsFor(server, key).map(({ home }) => home);
      // A short cell shows only its first line, which must not name one replica of two.
      const details =
        homes.length > 1
          ? [`${homes.length} hints`, homes.join(' ')]
          : homes.map((home) => `hint: ${home}`);
      return {
        text,
        details,
        // A hue of their own would make siblings look like another value.
        colour: item.versions.length > 1 ? 'neutral' : { value: text },
        style: server.items.has(key) ? 'filled' : 'outlined',
      };
    }),
  })),
  legend: {
    filled: 'on the preference list',
    dashed: 'on the preference list, but has no copy',
    outlined: 'fallback node',
  },
});

/** The version history of the key on the stage (Figure 3 of the paper), and the replicas of each key. */
export const figures: Figures = (input) => {
  const servers = input.nodes.flatMap(({ state }) => dynamoNode.read(state) ?? []);
  if (servers[0] === undefined) return [];
  const { versions: scheme } = servers[0].self.parameters;
  const events = recentEvents(input);
  const keys = [
    ...new Set(
      servers.flatMap(({ items, hints }) => [
        ...items.keys(),
        ...[...hints.values()].map(({ key }) => key),
      ]),
    ),
  ].sort();
  const { shownKeys = [] } = input;
  const latest = latestKey(events) ?? keys[0] ?? 'x';
  // A key that is being written for the first time is not on the stage yet.
  const key =
    shownKeys[0] !== undefined && keys.includes(latest) && !shownKeys.includes(latest)
      ? shownKeys[0]
      : latest;
  const contexts = input.observe(createContextLog)?.contexts;
  const versions = historyOf(key, servers, events, contexts).map(([id, { version, context }]) => ({
    id,
    context,
    dot: version.dot,
    text: `${key}=${version.value ?? 'deleted'}`,
    clock:
      scheme === 'lww'
        ? `timestamp ${version.time / 1_000} ms`
        : formatClock(withDot(context, version.dot)),
    holders: servers
      .filter((server) =>
        copiesOf(server, key).some((item) =>
          item.versions.some(({ dot }) => formatDot(dot) === id),
        ),
      )
      .map(({ self }) => self.id),
  }));
  const graph = versionGraph(versions, (later, earlier) => includes(later.context, earlier.dot));
  return [
    {
      id: 'versions',
      title: 'Versions',
      ...graph,
      diagrams: [...graph.diagrams, replicaGrid(input, servers, [key])],
    },
    ...(keys.length < 2
      ? []
      : [
          {
            id: 'all-keys',
            title: 'All keys',
            diagrams: [replicaGrid(input, servers, keys.slice(0, MAX_KEYS))],
            notes: keys.length > MAX_KEYS ? [`Showing ${MAX_KEYS} of ${keys.length} keys.`] : [],
          },
        ]),
  ];
};
