import type { Figures, GraphVertex, GridDiagram, NodeId } from '../../../kit/internal.ts';
import {
  centreOf,
  formatVersion,
  layoutOf,
  ringReplicas,
} from '../../families/causal/data-centres.ts';
import { dependencyFigure, recentKeys, sessionTokens } from '../../families/causal/presentation.ts';
import { formatWrite } from '../../families/causal/store.ts';
import { entryFor } from '../algorithm/proxy.ts';
import { serverNode } from '../algorithm/server.ts';
import { isStable, type Metadata, originalChainOf, type Server } from '../algorithm/state.ts';

const EXAMPLE_KEYS = ['x', 'y'];

const copyVertex = (
  server: Server,
  members: readonly NodeId[],
  key: string,
  lane: number,
): readonly GraphVertex[] => {
  const { id } = server.self;
  const chain = originalChainOf(server, key).filter((member) => members.includes(member));
  const layer = chain.indexOf(id);
  if (layer < 0) return [];
  const write = server.store.get(key);
  const held = [...server.puts.values(), ...server.waiting].find((each) => each.key === key);
  const end = layer === 0 ? ', head' : layer === chain.length - 1 ? ', tail' : '';
  const vertex = {
    id: `${lane} ${layer}`,
    layer,
    lane,
    details: [`${id}${end}`],
    nodes: [id],
    ...(held && { caption: `delays ${formatWrite(held)}` }),
  };
  if (write === undefined) return [{ ...vertex, text: `no ${key}`, style: 'dashed' }];
  const text = formatWrite(write);
  return [
    {
      ...vertex,
      text,
      colour: { value: text },
      style: isStable(server, write) ? 'filled' : 'outlined',
    },
  ];
};

/** The chains of the latest keys, and the prefix of each that a client may read from. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => serverNode.of(state));
  const self = servers[0]?.self;
  if (self === undefined) return [];
  const layout = layoutOf(self);
  const keys = [
    ...new Set([
      ...recentKeys(
        servers.map(({ log }) => log),
        EXAMPLE_KEYS.length,
      ),
      ...EXAMPLE_KEYS,
    ]),
  ]
    .slice(0, EXAMPLE_KEYS.length)
    .sort();
  const members = input.nodes.map(({ id }) => id);
  const vertices = servers.flatMap((server) =>
    keys.flatMap((key, row) =>
      copyVertex(server, members, key, centreOf(layout, server.self.id) * keys.length + row),
    ),
  );
  const edges = vertices
    .filter(({ layer }) => layer > 0)
    .map(({ id, lane, layer }) => ({ from: `${lane} ${layer - 1}`, to: id }));
  const tokens = sessionTokens<Metadata>(input);
  const metadata: GridDiagram = {
    kind: 'grid',
    columns: keys.map((key) => ({ label: `chain index of ${key}` })),
    rows: tokens.map(([client, token]) => ({
      label: client,
      node: client,
      cells: keys.map((key) => {
        const entry = entryFor(token, key);
        if (entry === undefined) return { text: 'none', style: 'plain' };
        // The stored index also counts servers that have been removed from the chain.
        const prefix = ringReplicas(layout, token.centre, key, entry.index).filter((id) =>
          members.includes(id),
        );
        return {
          text: `${prefix.length}, for ${formatVersion(entry)}`,
          colour: 'accent',
          style: 'tinted',
          nodes: prefix,
        };
      }),
    })),
  };
  return [
    {
      id: 'chains',
      title: 'Chains',
      subtitle: `k = ${self.parameters.k}`,
      diagrams: [
        {
          kind: 'graph',
          direction: 'right',
          vertices,
          edges,
          legend: { filled: 'stable', outlined: 'not known to be stable' },
        },
        ...(tokens.length > 0 ? [metadata] : []),
      ],
    },
    dependencyFigure(input),
  ];
};
