import {
  commandText,
  type FigureBox,
  type Figures,
  formatList,
  type GraphDiagram,
  type GraphVertex,
  type GridDiagram,
  nodeHeading,
} from '../../../kit/internal.ts';
import {
  type Block,
  chainAbove,
  descendsFrom,
  genesisOf,
  stakeOf,
  votersOf,
} from '../algorithm/checkpoints.ts';
import type { Validator } from '../algorithm/state.ts';
import { validatorNode } from '../algorithm/validator.ts';
import { blockName, formatLink, offenceOf } from '../algorithm/votes.ts';

const SHOWN_HEIGHTS = 6;

const vertexOf = (block: Block, lane: number, validators: readonly Validator[]): GraphVertex => {
  const { deposits, height, id, transactions } = block;
  const views = validators.flatMap(({ tree }) => tree.get(id) ?? []);
  const [link] = views
    .flatMap((view) =>
      view.votes.map(({ source }) => ({
        source,
        stake: stakeOf(deposits, votersOf(view, source)),
      })),
    )
    .sort((a, b) => b.stake - a.stake);
  const isFinal = validators.some(({ finalised, tree }) => descendsFrom(tree, finalised, block));
  const isJustified = views.some((view) => view.isJustified);
  const followers = validators.flatMap(({ head, self }) => (head.id === id ? self.id : []));
  const votes =
    link === undefined
      ? [height === 0 ? 'genesis' : 'no votes']
      : [
          `${Math.round((100 * link.stake) / Math.max(1, stakeOf(deposits)))}%`,
          `from ${blockName(link.source)}`,
        ];
  const unfinalised = isJustified ? 'tinted' : 'dashed';
  return {
    id,
    lane,
    layer: height,
    text: blockName(id),
    details: [...votes, ...transactions.slice(0, 1).map(({ operation }) => commandText(operation))],
    style: isFinal ? 'filled' : unfinalised,
    colour: { value: blockName(id) },
    caption: followers.join(' '),
    nodes: followers,
  };
};

const checkpointTree = (validators: readonly Validator[]): GraphDiagram => {
  const floor = Math.max(...validators.map(({ head }) => head.height)) - SHOWN_HEIGHTS;
  const known = validators.flatMap(({ tips, tree }) =>
    tips.flatMap((tip) => chainAbove(tree, tip, floor)),
  );
  const blocks = [...new Map(known.map((block) => [block.id, block])).values()].sort(
    (a, b) => a.slot - b.slot || (a.id < b.id ? -1 : 1),
  );
  // A block continues its parent's lane, unless a sibling already does.
  const laneEnds: string[] = [];
  const vertices = blocks.map((block) => {
    const lane = laneEnds.includes(block.parent) ? laneEnds.indexOf(block.parent) : laneEnds.length;
    laneEnds[lane] = block.id;
    return vertexOf(block, lane, validators);
  });
  return {
    kind: 'graph',
    direction: 'right',
    isHistory: true,
    vertices,
    edges: blocks.map(({ id, parent }) => ({ from: parent, to: id })),
    legend: { filled: 'finalised', tinted: 'justified', dashed: 'proposed' },
  };
};

/** Returns each validator's head and finalised checkpoint, if one of them has fallen too far behind for the tree. */
const progressRows = (validators: readonly Validator[]): GridDiagram['rows'] => {
  const heights = validators.map(({ head }) => head.height);
  if (Math.max(...heights) - Math.min(...heights) < SHOWN_HEIGHTS) return [];
  return (['head', 'finalised'] as const).map((label) => ({
    label,
    cells: validators.map((validator): FigureBox => {
      const text = blockName(validator[label].id);
      return { text, colour: { value: text }, style: label === 'head' ? 'tinted' : 'filled' };
    }),
  }));
};

/** The checkpoint tree with each block's strongest link, and the deposits on the chains that honest validators follow. */
export const figures: Figures = (input) => {
  const validators = input.nodes.map(({ state }) => validatorNode.of(state));
  const ids = input.nodes.map(({ id }) => id);
  const honest = validators.filter(
    (_, index) => input.nodes[index]?.behaviour === null && input.nodes[index].status === 'up',
  );
  const ledgers = [
    ...new Map(honest.map(({ head }) => [Object.values(head.deposits).join(), head])).values(),
  ];
  const largest = Math.max(
    ...Object.values(genesisOf(ids, validators[0]?.self.parameters.firstDeposit ?? 0).deposits),
  );
  const deposits: GridDiagram = {
    kind: 'grid',
    columns: ids.map((id) => nodeHeading(input, id)),
    rows: [
      ...progressRows(validators),
      ...ledgers.map((head) => ({
        label: 'deposit',
        detail: ledgers.length > 1 ? `in ${blockName(head.id)}` : '',
        cells: Object.values(head.deposits).map(
          (coins): FigureBox =>
            coins === 0
              ? { text: 'slashed', colour: 'bad', style: 'filled' }
              : { text: `${coins}`, colour: 'accent', fraction: coins / largest },
        ),
      })),
    ],
  };
  const notes = [...new Map(honest.flatMap(({ evidence }) => [...evidence]))].map(
    ([id, votes]) =>
      `Evidence of a ${offenceOf(...votes)} by ${id}: ${formatList(votes.map(formatLink))}.`,
  );
  return [
    {
      id: 'checkpoint-tree',
      title: 'Checkpoint tree',
      subtitle: 'share of stake voting, and the votes’ source',
      diagrams: [checkpointTree(validators), deposits],
      notes: notes.length > 0 ? notes : ['Each validator is listed under the head of its chain.'],
    },
  ];
};
