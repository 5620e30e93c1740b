import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { shardGrid } from '../../families/commit/shard-grid.ts';
import { operationOf } from '../../families/commit/transactions.ts';
import type { Message } from '../algorithm/state.ts';
import { twoPhaseNode } from '../algorithm/two-phase-commit.ts';
import { stateIn, type TransactionState } from './transaction-state.ts';

const MAX_TRANSACTIONS = 3;
const RECENT_RECORDS = 24;

const STATE_BOXES: Readonly<Record<TransactionState, FigureBox | null>> = {
  initial: null,
  'collecting votes': { text: 'undecided', colour: 'accent' },
  prepared: { text: 'prepared', colour: 'caution', details: ['holds locks'] },
  blocked: { text: 'prepared', colour: 'caution', details: ['blocked'] },
  committed: { text: 'committed', colour: 'good', style: 'filled' },
  aborted: { text: 'aborted', colour: 'bad', style: 'filled' },
};

/** The two phases, above each server's state in the latest transactions. */
export const figures: Figures = (input) => {
  const servers = input.nodes.flatMap(({ state }) => twoPhaseNode.read(state) ?? []);
  const logged = servers
    .flatMap(({ log }) =>
      log
        .slice(-RECENT_RECORDS)
        .toReversed()
        .map(({ transaction }, age) => ({ transaction, age })),
    )
    .toSorted((a, b) => a.age - b.age);
  const open = servers.flatMap(({ prepared, coordinated }) => [
    ...prepared.keys(),
    ...coordinated.keys(),
  ]);
  const transactions = [...new Set([...open, ...logged.map(({ transaction }) => transaction)])]
    .slice(0, MAX_TRANSACTIONS)
    .toSorted((a, b) => a.length - b.length || (a < b ? -1 : 1));
  const phases = sequenceDiagram<Message>(input, {
    phases: {
      prepare: 'phase 1: prepare',
      yesVote: 'phase 1: vote',
      noVote: 'phase 1: vote',
      commit: 'phase 2: decision',
      abort: 'phase 2: decision',
      acknowledgement: 'phase 2: ack',
      inquiry: 'inquiry',
      uncertain: 'in doubt',
    },
    normalCase: [
      'request',
      'phase 1: prepare',
      'phase 1: vote',
      'phase 2: decision',
      'reply',
      'phase 2: ack',
    ],
  });
  const states: GridDiagram = {
    kind: 'grid',
    columns: input.nodes.map(({ id, status }) => ({
      label: status === 'down' ? `${id} (down)` : id,
      node: id,
    })),
    rows: transactions.map((transaction) => ({
      label: operationOf(transaction),
      cells: servers.map((server) => STATE_BOXES[stateIn(server, transaction)]),
    })),
  };
  return [
    {
      id: 'phases-and-states',
      title: 'Phases and states',
      shortTitle: 'Phases',
      diagrams: [
        phases,
        transactions.length === 0 ? shardGrid(input.nodes.map(({ id }) => id)) : states,
      ],
    },
  ];
};
