import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import { broadcastNode } from '../algorithm/delivery.ts';
import type { Broadcast, Message } from '../algorithm/state.ts';
import { formatHeader } from './explain.ts';

const MAX_DELIVERED = 4;

const messageBox = (
  message: Broadcast | undefined,
  style: 'filled' | 'outlined',
  more = 0,
): FigureBox | null =>
  message === undefined
    ? null
    : {
        text: more > 0 ? `${message.value} +${more}` : message.value,
        details: [formatHeader(message)],
        colour: { value: message.value },
        style,
      };

/** The broadcasts, below each process's clock, delivery order and hold-back queue. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => broadcastNode.of(state));
  const last = Math.max(2, ...servers.map(({ log }) => log.length));
  const count = Math.min(last, MAX_DELIVERED);
  const positions = Array.from({ length: count }, (_, column) => last - count + column);
  const queues: GridDiagram = {
    kind: 'grid',
    columns: ['clock', ...positions.map((position) => `${position + 1}`), 'hold-back'].map(
      (label) => ({ label }),
    ),
    rows: servers.map(({ clock, holdBack, log, self }) => ({
      label: self.id,
      node: self.id,
      cells: [
        { text: formatVector(clock), style: 'plain' },
        ...positions.map((position) => messageBox(log.at(position), 'filled')),
        messageBox(holdBack[0], 'outlined', holdBack.length - 1),
      ],
    })),
    legend: { filled: 'delivered', outlined: 'received, not delivered' },
  };
  return [
    {
      id: 'delivery-order',
      title: 'Delivery order',
      subtitle: `${servers[0]?.self.parameters.delivery.replace('fifo', 'FIFO')} broadcast`,
      diagrams: [
        queues,
        sequenceDiagram<Message>(input, { phases: { request: null, reply: null } }),
      ],
    },
  ];
};
