import {
  type FigureBox,
  type FigureInput,
  type Figures,
  type GridDiagram,
  logGrid,
  nodeHeading,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { formatZxid } from '../algorithm/history.ts';
import type { Message } from '../algorithm/state.ts';
import { zabNode } from '../algorithm/zab.ts';
import { phaseName } from './explain.ts';

/** With more columns than this, a zxid fits in its cell only without its brackets. */
const MAX_WIDE_COLUMNS = 6;

const PHASES = {
  notification: 'election',
  cepoch: 'discovery',
  newEpoch: 'discovery',
  ackEpoch: 'discovery',
  newLeader: 'synchronisation',
  ackLeader: 'synchronisation',
  commitLeader: 'synchronisation',
  synced: 'sync',
} as const;

const historyGrid = (input: FigureInput): GridDiagram => {
  const grid = logGrid(input);
  const histories = input.nodes.map(({ state }) => zabNode.of(state).history);
  return {
    ...grid,
    axis: 'position',
    legend: { filled: 'delivered', outlined: 'logged' },
    rows: grid.rows.map((row, server) => ({
      ...row,
      cells: row.cells.map((cell, column) => {
        const transaction = histories[server]?.at(Number(grid.columns[column]?.label) - 1);
        if (cell === null || transaction === undefined) return cell;
        const zxid = formatZxid(transaction.zxid);
        return {
          ...cell,
          details: [grid.columns.length > MAX_WIDE_COLUMNS ? zxid.slice(1, -1) : zxid],
        };
      }),
    })),
  };
};

const epochGrid = (input: FigureInput): GridDiagram => ({
  kind: 'grid',
  columns: ['phase', 'vote', 'promised', 'current'].map((label) => ({ label })),
  rows: input.nodes.map(({ id, state, status }) => {
    const server = zabNode.of(state);
    const inMemory = [phaseName(server), server.vote.leader].map((text): FigureBox | null =>
      status === 'down' ? null : { text, style: 'plain' },
    );
    const onDisk = [server.acceptedEpoch, server.currentEpoch].map(
      (epoch): FigureBox => ({ text: `epoch ${epoch}`, colour: { epoch }, style: 'tinted' }),
    );
    return { ...nodeHeading(input, id), cells: [...inMemory, ...onDisk] };
  }),
});

/** The histories with their zxids and epochs, and the messages of each phase. */
export const figures: Figures = (input) => [
  {
    id: 'histories',
    title: 'Histories',
    subtitle: 'zxid = ⟨epoch, counter⟩',
    diagrams: [historyGrid(input), epochGrid(input)],
  },
  {
    id: 'phases',
    title: 'Phases',
    diagrams: [sequenceDiagram<Message>(input, { phases: PHASES })],
    isPreferred: input.nodes
      .map(({ state }) => zabNode.of(state))
      .every(({ currentEpoch, history }) => currentEpoch <= 1 && history.length === 0),
  },
];
