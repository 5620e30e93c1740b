import {
  commandText,
  type Figures,
  type GraphDiagram,
  type GraphVertex,
  type GridDiagram,
  nodeHeading,
} from '../../../kit/internal.ts';
import { numberOf } from './explain.ts';
import { type DrawnBlock, treePicture } from './tree-picture.ts';

const GENESIS = 'genesis';

const vertexOf = ({
  name,
  height,
  lane,
  column,
  miner,
  commands,
  isSecret,
  isOnLongestChain,
  tips,
}: DrawnBlock): GraphVertex => {
  const publicStyle = isOnLongestChain ? 'filled' : 'outlined';
  return {
    id: name,
    layer: column,
    lane,
    text: `#${height}`,
    details: [
      `by ${miner}`,
      ...(commands.length === 0
        ? []
        : [commands.map(({ operation }) => commandText(operation)).join(' ')]),
    ],
    colour: { epoch: numberOf(miner) },
    style: isSecret ? 'dashed' : publicStyle,
    caption: tips.length === 0 ? '' : `tip of ${tips.join(' ')}`,
    nodes: [miner, ...tips],
  };
};

/** The block tree with each miner's tip, and the miners' shares of hash rate and blocks. */
export const figures: Figures = (input) => {
  const { blocks, shares, unconfirmed } = treePicture(input.nodes);
  const showsGenesis =
    blocks.length === 0 || blocks.some(({ column, height }) => height === 1 && column === 1);
  const genesis: GraphVertex = {
    id: GENESIS,
    text: '#0',
    details: [GENESIS],
    layer: 0,
    lane: 0,
    style: 'filled',
  };
  const tree: GraphDiagram = {
    kind: 'graph',
    direction: 'right',
    isHistory: true,
    vertices: [...(showsGenesis ? [genesis] : []), ...blocks.map(vertexOf)],
    edges: blocks.map(({ name, parent }) => ({ from: parent || GENESIS, to: name })),
    legend: { filled: 'on a longest chain', outlined: 'on a shorter fork', dashed: 'withheld' },
  };
  const miners: GridDiagram = {
    kind: 'grid',
    columns: shares.map(({ id }) => ({ ...nodeHeading(input, id), detail: '' })),
    rows: (
      [
        ['hash rate', 'power'],
        ['blocks', 'found'],
      ] as const
    ).map(([label, field]) => ({
      label,
      cells: shares.map((share) => ({
        text: `${Math.round(share[field])}%`,
        fraction: share[field] / 100,
        colour: { epoch: numberOf(share.id) },
      })),
    })),
  };
  const skipsHeights = new Set(blocks.map(({ column, height }) => height - column)).size > 1;
  return [
    {
      id: 'block-tree',
      title: 'Block tree',
      ...(skipsHeights && { subtitle: 'some heights are left out, to show the last fork' }),
      diagrams: [tree, miners],
      notes: unconfirmed.slice(0, 3),
    },
  ];
};
