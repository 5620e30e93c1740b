import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { shardGrid } from '../../families/commit/shard-grid.ts';
import type { Value } from '../algorithm/log.ts';
import type { Message } from '../algorithm/server.ts';
import { type Instances, instancesOf, type TransactionInstances } from './instances.ts';

const MAX_TRANSACTIONS = 3;

const voteBox = (value: Value): FigureBox => ({
  text: value,
  colour: value === 'Prepared' ? 'good' : 'bad',
});

const instanceGrid = (
  acceptors: Instances['acceptors'],
  transactions: readonly TransactionInstances[],
): GridDiagram => ({
  kind: 'grid',
  columns: [
    ...acceptors.map(({ id, isDown }) => ({
      label: id,
      detail: isDown ? 'down' : 'acceptor',
      node: id,
    })),
    { label: 'chosen', isHighlighted: true },
  ],
  rows: transactions.flatMap(({ name, instances }) =>
    instances.map(({ manager, accepted, chosen }) => ({
      label: `${manager}'s vote`,
      detail: name,
      node: manager,
      cells: [
        ...accepted.map((vote) =>
          vote === null ? null : { ...voteBox(vote.value), details: [`ballot ${vote.ballot}`] },
        ),
        chosen === null ? null : { ...voteBox(chosen), style: 'filled' as const },
      ],
    })),
  ),
});

/** The message flow, and one Paxos instance for each resource manager's vote. */
export const figures: Figures = (input) => {
  const { acceptors, managers, transactions } = instancesOf(input.nodes);
  const shown = transactions.slice(-MAX_TRANSACTIONS);
  const phases = sequenceDiagram<Message>(input, {
    phases: {
      phase1a: 'phase 1a',
      phase1b: 'phase 1b',
      phase2a: 'phase 2a',
      phase2b: 'phase 2b',
      commit: 'decision',
      abort: 'decision',
      inquiry: 'inquiry',
    },
    normalCase: ['request', 'prepare', 'phase 2a', 'phase 2b', 'reply', 'decision'],
  });
  return [
    {
      id: 'phases-and-paxos-instances',
      title: 'Phases and Paxos instances',
      diagrams: [
        phases,
        shown.length === 0
          ? shardGrid(
              managers,
              acceptors.map(({ id }) => id),
            )
          : instanceGrid(acceptors, shown),
      ],
      notes: shown.map(({ name, sentence }) => `${name} is ${sentence}.`),
    },
  ];
};
