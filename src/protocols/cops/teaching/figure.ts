import type { Figures, GraphDiagram, GraphVertex, GridDiagram } from '../../../kit/internal.ts';
import { formatCentre, formatVersion, streamOf } from '../../families/causal/data-centres.ts';
import { dependencyFigure, sessionTokens } from '../../families/causal/presentation.ts';
import { formatWrite, isNewerVersion, type WriteVersion } from '../../families/causal/store.ts';
import type { Context, Write } from '../algorithm/context.ts';
import { copsNode } from '../algorithm/server.ts';
import { ownCentre, primaryOf, type Server } from '../algorithm/state.ts';

const MAX_WRITES = 4;
/** Keys whose placement is shown until the first write. */
const EXAMPLE_KEYS = ['photo', 'album'];

const vertexId = (centre: number, version: WriteVersion): string =>
  `${centre} ${version.time} ${streamOf(version)}`;

const statusOf = ({ committed, store, waiting }: Server, write: Write) => {
  if (store.get(write.key)?.id === write.id) return 'filled';
  if (waiting.some(({ id }) => id === write.id)) return 'outlined';
  return (committed.get(streamOf(write)) ?? 0) >= write.time ? 'tinted' : 'dashed';
};

/** One row per data centre: the latest writes, with an arrow from each nearest dependency. */
const visibilityGraph = (servers: readonly Server[], writes: readonly Write[]): GraphDiagram => {
  const placed = writes.flatMap((write, layer) =>
    servers
      .filter((server) => primaryOf(server, write.key) === server.self.id)
      .map((server) => ({ write, layer, server, centre: ownCentre(server) })),
  );
  const vertices = placed.map(({ centre, layer, server, write }): GraphVertex => {
    const text = formatWrite(write);
    const style = statusOf(server, write);
    return {
      id: vertexId(centre, write),
      text,
      details: [`version ${write.time}`, `${formatCentre(centre)}, ${server.self.id}`],
      colour: style === 'dashed' ? 'neutral' : { value: text },
      style,
      layer,
      lane: centre,
      nodes: [server.self.id],
    };
  });
  const edges = placed
    .flatMap(({ centre, write }) =>
      write.nearest.map((version) => ({
        from: vertexId(centre, version),
        to: vertexId(centre, write),
      })),
    )
    .filter(({ from }) => vertices.some(({ id }) => id === from));
  return {
    kind: 'graph',
    direction: 'right',
    isHistory: true,
    vertices,
    edges,
    legend: {
      filled: 'visible',
      outlined: 'held back',
      dashed: 'not arrived',
      tinted: 'overwritten',
    },
  };
};

/** The dependency graph as each data centre has it, and each client's context. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => copsNode.of(state));
  const recent = new Map(
    servers
      .flatMap(({ log }) => log.slice(log.length - MAX_WRITES))
      .map((write) => [write.id, write]),
  );
  const writes = [...recent.values()]
    .sort((a, b) => (isNewerVersion(a, b) ? 1 : -1))
    .slice(-MAX_WRITES);
  const tokens = sessionTokens<Context>(input);
  const contexts: GridDiagram = {
    kind: 'grid',
    columns: tokens.map(([client, { centre }]) => ({
      label: `${client} in ${formatCentre(centre)}`,
      node: client,
    })),
    rows: [
      {
        label: 'context',
        cells: tokens.map(([, { nearest }]) => ({
          text: nearest.map(formatVersion).join(' ') || 'empty',
        })),
      },
    ],
  };
  const empty: GridDiagram = {
    kind: 'grid',
    columns: servers.map((server) => ({
      label: server.self.id,
      node: server.self.id,
      detail: formatCentre(ownCentre(server)),
    })),
    rows: (input.shownKeys?.length ? input.shownKeys : EXAMPLE_KEYS).map((key) => ({
      label: key,
      cells: servers.map((server) =>
        primaryOf(server, key) === server.self.id ? { text: 'empty', style: 'dashed' } : null,
      ),
    })),
  };
  return [
    {
      id: 'data-centres',
      title: 'Data centres',
      diagrams: [
        writes.length > 0 ? visibilityGraph(servers, writes) : empty,
        ...(tokens.length > 0 ? [contexts] : []),
      ],
    },
    dependencyFigure(input),
  ];
};
