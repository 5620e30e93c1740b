import {
  entryColour,
  type FigureBox,
  type FigureInput,
  type Figures,
  formatPreview,
  type GridDiagram,
  logGrid,
  nodeHeading,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { type Message, primaryOf } from '../algorithm/state.ts';
import { vrNode } from '../algorithm/viewstamped-replication.ts';
import { isRecovering, latestConfiguration } from '../properties/group.ts';

const PHASES = {
  prepareOk: 'prepare ok',
  startViewChange: 'start view change',
  doViewChange: 'do view change',
  recoveryResponse: 'response',
} as const;

const isErased = ({ state, status }: FigureInput['nodes'][number]): boolean =>
  status === 'down' && vrNode.of(state).stored === null;

const logsOf = (input: FigureInput): GridDiagram => {
  const grid = logGrid(input);
  const erased = input.nodes.map(isErased);
  return {
    ...grid,
    axis: 'op-number',
    legend: { filled: 'executed', outlined: 'logged', dashed: 'lost in the crash' },
    rows: grid.rows.map((row, index) =>
      erased[index]
        ? { ...row, cells: row.cells.map((cell) => cell && { text: cell.text, style: 'dashed' }) }
        : row,
    ),
  };
};

const viewsOf = (input: FigureInput): GridDiagram => ({
  kind: 'grid',
  columns: ['view', 'last normal', 'primary', 'group'].map((label) => ({ label })),
  rows: input.nodes.map(({ id, state, status }) => {
    const replica = vrNode.of(state);
    const viewBox = (view: number): FigureBox => ({
      text: `view ${view}`,
      colour: entryColour(view),
      style: 'tinted',
    });
    const cells: readonly FigureBox[] = [
      viewBox(replica.view),
      viewBox(replica.lastNormalView),
      { text: primaryOf(replica), style: 'plain' },
      { text: `epoch ${replica.configuration.epoch}`, style: 'plain' },
    ];
    return {
      ...nodeHeading(input, id),
      cells: status === 'down' || isRecovering(replica) ? cells.map(() => null) : cells,
    };
  }),
});

/** The logs and views of the replicas, and the messages of each subprotocol. */
export const figures: Figures = (input) => [
  {
    id: 'logs-and-views',
    title: 'Logs and views',
    showsLogs: true,
    subtitle: `group: ${formatPreview(latestConfiguration(input.nodes.map(({ state }) => vrNode.of(state))).members, 7)}`,
    diagrams: [logsOf(input), viewsOf(input)],
  },
  {
    id: 'phases',
    title: 'Phases',
    diagrams: [
      sequenceDiagram<Message>(input, {
        phases: PHASES,
        normalCase: ['request', 'prepare', 'prepare ok', 'reply'],
      }),
    ],
  },
];
