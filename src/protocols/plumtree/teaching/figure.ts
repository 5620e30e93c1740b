import type {
  FigureInput,
  Figures,
  GraphDiagram,
  GraphVertex,
  GridDiagram,
  NodeId,
} from '../../../kit/internal.ts';
import { plumtreeNode } from '../algorithm/node.ts';
import { type BroadcastId, findDelivery } from '../algorithm/peer.ts';
import { BroadcastLog } from '../properties/measures.ts';

const MAX_TREE_SIZE = 16;
const COLUMNS = [
  ['reached', 'Nodes'],
  ['gossip', 'GOSSIP'],
  ['iHave', 'IHAVE'],
  ['prune', 'PRUNE'],
  ['graft', 'GRAFT'],
  ['hops', 'Hops'],
] as const;

const createLog = (): BroadcastLog => new BroadcastLog();

/** Names a broadcast by its value. Its number would not do, because each origin counts from 1. */
const nameOf = ({ nodes }: FigureInput, id: BroadcastId): string =>
  nodes.flatMap(({ state }) => findDelivery(plumtreeNode.of(state), id)?.value ?? [])[0] ??
  `#${id.number}`;

/** Draws the paths that a broadcast has taken, with one lane per leaf. */
const deliveryTree = (input: FigureInput, id: BroadcastId): GraphDiagram => {
  const colour = { value: nameOf(input, id) };
  const edges = input.nodes.flatMap(({ id: to, state }) => {
    const from = findDelivery(plumtreeNode.of(state), id)?.parent;
    return from && to !== id.origin ? [{ from, to }] : [];
  });
  const vertices: GraphVertex[] = [];
  const place = (node: NodeId, layer: number, firstLane: number): number => {
    let nextLane = firstLane;
    for (const { from, to } of edges) if (from === node) nextLane = place(to, layer + 1, nextLane);
    nextLane = Math.max(nextLane, firstLane + 1);
    vertices.push({
      id: node,
      text: node,
      nodes: [node],
      layer,
      lane: (firstLane + nextLane - 1) / 2,
      colour,
      style: layer === 0 ? 'filled' : 'tinted',
    });
    return nextLane;
  };
  place(id.origin, 0, 0);
  return { kind: 'graph', direction: 'right', vertices, edges };
};

/** The tree of the latest broadcast, and the cost of the last few. */
export const figures: Figures = (input) => {
  const costs = input.observe(createLog)?.costs ?? [];
  const latest = costs.at(-1)?.id;
  const table: GridDiagram = {
    kind: 'grid',
    columns: COLUMNS.map(([, label]) => ({ label })),
    rows: costs.map((cost) => ({
      label: nameOf(input, cost.id),
      detail: `from ${cost.id.origin}`,
      // A cell with a fraction changes in place instead of being animated at every count.
      cells: COLUMNS.map(([name]) => ({
        text: `${cost[name]}`,
        colour: { value: nameOf(input, cost.id) },
        fraction: Math.min(1, cost[name] / ((name === 'reached' ? 1 : 3) * input.nodes.length)),
      })),
    })),
  };
  const showsTree = latest !== undefined && input.nodes.length <= MAX_TREE_SIZE;
  return [
    {
      id: 'broadcasts',
      title: 'Broadcasts',
      subtitle: showsTree
        ? `paths of ${nameOf(input, latest)}, and costs`
        : 'messages sent per broadcast',
      diagrams: showsTree ? [deliveryTree(input, latest), table] : [table],
      notes: ['On the stage, eager links are solid and lazy links are dotted.'],
    },
  ];
};
