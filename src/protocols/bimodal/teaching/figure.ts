import { type Figure, type FigureBox, type Figures, nodeHeading } from '../../../kit/internal.ts';
import { Timeline } from '../../families/epidemic/timeline.ts';
import { formatId, hasSkipped, isOutstanding, lacks, type Member } from '../algorithm/member.ts';
import { bimodalNode } from '../algorithm/node.ts';
import { MulticastLog, type Spread } from '../properties/measures.ts';

const MAX_GRID_ROWS = 12;

const createLog = (): MulticastLog => new MulticastLog();

const deliveryCell = (member: Member, { id, receipts }: Spread): FigureBox => {
  if (lacks(member, id)) return { text: 'missing', style: 'dashed' };
  if (isOutstanding(member, id)) return { text: 'held', colour: 'caution' };
  const type = receipts.get(member.self.id);
  if (type === undefined || hasSkipped(member, id)) return { text: 'gap', colour: 'bad' };
  if (type === 'retransmission') return { text: 'repaired', colour: 'accent', style: 'tinted' };
  return { text: type === 'request' ? 'sender' : 'direct', colour: 'good', style: 'tinted' };
};

/** How each member of a small group got each message, and the spread of the latest one. */
export const figures: Figures = (input) => {
  const { nodes, nowMicros } = input;
  const spreads = input.observe(createLog)?.spreads ?? [];
  const latest = spreads.at(-1);
  const unitMicros = bimodalNode.read(nodes[0]?.state ?? null)?.self.parameters.roundLength ?? 1;
  const coverage: Figure = {
    id: 'coverage',
    title: 'Coverage',
    subtitle: latest === undefined ? 'no multicast yet' : `message ${latest.value}`,
    diagrams: [
      (latest?.timeline ?? new Timeline()).draw(
        { label: 'rounds since the multicast', nowMicros, unitMicros },
        { label: 'receivers', maximum: nodes.length },
        [
          { label: 'in total', colour: 'active', isShaded: true },
          { label: 'directly', colour: 'good' },
        ],
      ),
    ],
  };
  if (nodes.length > MAX_GRID_ROWS) return [coverage];
  const deliveries: Figure = {
    id: 'deliveries',
    title: 'Deliveries',
    diagrams: [
      {
        kind: 'grid',
        axis: 'message',
        columns: spreads.map(({ id, value }) => ({ label: value, detail: formatId(id) })),
        rows: nodes.map(({ id, state, status }) => ({
          ...nodeHeading(input, id),
          cells:
            status === 'down'
              ? []
              : spreads.map((spread) => deliveryCell(bimodalNode.of(state), spread)),
        })),
        legend: { tinted: 'delivered' },
      },
    ],
  };
  return [deliveries, coverage];
};
