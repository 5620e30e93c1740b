import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { shardGrid } from '../../families/commit/shard-grid.ts';
import type { Message } from '../algorithm/state.ts';
import { recentTransactions } from './progress.ts';

const BOXES = {
  uncertain: { colour: 'caution', style: 'outlined' },
  committable: { colour: 'good', style: 'outlined' },
  abortable: { colour: 'bad', style: 'outlined' },
  committed: { colour: 'good', style: 'filled' },
  aborted: { colour: 'bad', style: 'filled' },
} as const;

/** The three phases and the termination protocol, above each server's state in the latest transactions. */
export const figures: Figures = (input) => {
  const transactions = recentTransactions(input.nodes).toSorted(
    (a, b) => a.name.length - b.name.length || (a.name < b.name ? -1 : 1),
  );
  const phases = sequenceDiagram<Message>(input, {
    phases: {
      prepare: 'vote-req',
      stateReport: 'state report',
      yesVote: 'vote',
      noVote: 'vote',
      preCommit: 'pre-commit',
      preAbort: 'pre-abort',
      acknowledgement: 'ack',
      commit: 'decision',
      abort: 'decision',
      elected: 'election',
      stateRequest: 'state request',
      inquiry: 'inquiry',
    },
    normalCase: ['request', 'vote-req', 'vote', 'pre-commit', 'ack', 'reply', 'decision'],
  });
  const states: GridDiagram = {
    kind: 'grid',
    columns: input.nodes.map(({ id }) => ({ label: id, node: id })),
    rows: transactions.map(({ name, members, conflict }) => ({
      label: name,
      cells: input.nodes.map(({ id }): FigureBox | null => {
        const member = members.find(({ node }) => node === id);
        if (member === undefined) return null;
        return {
          text: member.status,
          ...BOXES[member.status],
          details: member.hasCrashed ? ['crashed'] : [],
          isMarked: conflict.includes(member.status),
        };
      }),
    })),
    legend: { marked: 'incompatible states' },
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
      notes: transactions.flatMap(({ sentence }) => sentence ?? []),
    },
  ];
};
