import {
  type EventRecord,
  effectsByKind,
  type FigureBox,
  type FigureInput,
  type Figures,
  formatDuration,
  type GridDiagram,
  isErased,
  logGrid,
  type NodeId,
  nodeHeading,
} from '../../../kit/internal.ts';
import { chandraTouegNode } from '../algorithm/node.ts';
import { coordinatorOf, type Server } from '../algorithm/state.ts';

const SHOWN_ROUNDS = 4;
/** The IDs of the notes that fill a cell. */
const CELL_NOTES: readonly string[] = ['estimate', 'proposal', 'ack', 'nack', 'decided'];

/** Tabulates the rounds of the latest instance from the servers' notes. */
const createRoundTable = () => ({
  instance: 1,
  rounds: new Map<number, Map<NodeId, FigureBox>>(),
  decisions: new Map<NodeId, FigureBox>(),
  steps: new Set<EventRecord>(),
  observe(record: EventRecord): void {
    const { node, effects } = record;
    for (const { id, data } of effectsByKind(effects).notes) {
      if (!CELL_NOTES.includes(id ?? '')) continue;
      if (node === null || data === undefined || Number(data['instance']) < this.instance) continue;
      const { instance, round, timestamp } = data;
      if (instance !== this.instance) {
        this.instance = Number(instance);
        this.rounds.clear();
        this.decisions.clear();
        this.steps.clear();
      }
      this.steps.add(record);
      const value = String(data['value']);
      const colour = { value };
      if (id === 'decided') {
        this.decisions.set(node, { text: value, colour, style: 'filled' });
        continue;
      }
      const row = this.rounds.get(Number(round)) ?? new Map<NodeId, FigureBox>();
      this.rounds.set(Number(round), row);
      const details = [`had ${row.get(node)?.text}`];
      if (id === 'estimate')
        row.set(node, { text: `${value}, ts ${timestamp}`, shortText: value, colour });
      else if (id === 'nack')
        row.set(node, { text: 'NACK', details, colour: 'bad', style: 'dashed' });
      else
        row.set(node, {
          text: `${id === 'ack' ? 'ACK' : 'propose'} ${value}`,
          shortText: value,
          details,
          colour,
          style: 'tinted',
        });
    }
  },
});

/** Returns the table without the steps that a crash kept from the disk. */
const savedRoundsOf = ({ nodes, observe }: FigureInput): ReturnType<typeof createRoundTable> => {
  const table = observe(createRoundTable) ?? createRoundTable();
  if (!nodes.some(({ unsaved }) => unsaved)) return table;
  const saved = { ...createRoundTable(), instance: table.instance };
  for (const step of table.steps) if (!isErased(nodes, step)) saved.observe(step);
  return saved;
};

const detectorBox = ({ suspects, timeoutMicros }: Server): FigureBox => ({
  text: suspects.join(' ') || 'none',
  details: [`timeout ${formatDuration(timeoutMicros)}`],
  colour: suspects.length > 0 ? 'bad' : 'neutral',
  style: 'plain',
  nodes: suspects,
});

/** Rounds by server, with the coordinator moving down the diagonal; and the delivered sequences. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => chandraTouegNode.of(state));
  const { instance, rounds, decisions } = savedRoundsOf(input);
  const grid: GridDiagram = {
    kind: 'grid',
    columns: servers.map(({ self }) => nodeHeading(input, self.id)),
    rows: [
      { label: 'suspects', cells: servers.map(detectorBox) },
      ...[...rounds].slice(-SHOWN_ROUNDS).map(([round, row]) => ({
        label: `round ${round}`,
        cells: servers.map((server): FigureBox | null => {
          const box = row.get(server.self.id) ?? null;
          return coordinatorOf(server, round) === server.self.id
            ? { ...(box ?? { text: 'absent', shortText: '–', style: 'plain' }), isMarked: true }
            : box;
        }),
      })),
      { label: 'decision', cells: servers.map(({ self }) => decisions.get(self.id) ?? null) },
    ],
    legend: { outlined: 'estimate and timestamp', marked: 'coordinator' },
  };
  const deliveries: GridDiagram = {
    ...logGrid(input, ({ epoch }) => ({ details: [`batch ${epoch}`] })),
    axis: 'position',
    legend: { filled: 'delivered' },
  };
  return [
    { id: 'rounds', title: 'Rounds', subtitle: `consensus instance ${instance}`, diagrams: [grid] },
    {
      id: 'delivery-order',
      title: 'Delivery order',
      diagrams: [deliveries],
      isPreferred: servers.every(
        ({ delivered, suspects }) => delivered.length > 1 && suspects.length === 0,
      ),
    },
  ];
};
