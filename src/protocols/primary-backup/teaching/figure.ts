import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  logGrid,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { isBelowMinimum } from '../algorithm/in-sync.ts';
import { primaryBackupNode } from '../algorithm/primary-backup.ts';
import type { Message, Metadata, Server } from '../algorithm/state.ts';

/** Draws the ISR as the controller has recorded it. */
const isrGrid = (controller: Server, { isr, primary }: Metadata): GridDiagram => ({
  kind: 'grid',
  columns: controller.order.map((id) => ({ label: id, node: id })),
  rows: [
    {
      label: 'ISR',
      detail: `size ${isr.length}, min ${controller.minInSync}`,
      node: controller.self.id,
      cells: controller.order.map(
        (id): FigureBox =>
          isr.includes(id)
            ? {
                text: 'in sync',
                details: id === primary ? ['primary'] : [],
                colour: isBelowMinimum(controller) ? 'caution' : 'good',
                style: 'tinted',
                nodes: [id],
              }
            : { text: 'removed', colour: 'bad', style: 'dashed', nodes: [id] },
      ),
    },
  ],
});

/** The replicas' logs, below the order of replication and reply or below the in-sync replica set. */
export const figures: Figures = (input) => {
  const controller = input.nodes
    .map(({ state }) => primaryBackupNode.of(state))
    .find((server) => server.controller === server.self.id);
  const grid = logGrid(input);
  const logs = { ...grid, rows: grid.rows.filter(({ node }) => node !== controller?.self.id) };
  const messages = sequenceDiagram<Message>(input, {
    phases: {
      acknowledge: 'ack',
      alterIsr: 'alter-isr',
      preVote: 'pre-vote',
      preVoteReply: 'pre-vote reply',
      refuse: 'reject',
      stand: 'request-vote',
      wholeState: 'snapshot',
    },
  });
  if (!controller?.metadata)
    return [
      { id: 'replication-and-logs', title: 'Replication and logs', diagrams: [messages, logs] },
    ];
  return [
    {
      id: 'in-sync-replicas',
      title: 'In-sync replicas',
      diagrams: [isrGrid(controller, controller.metadata), logs],
    },
    { id: 'messages', title: 'Messages', diagrams: [messages] },
  ];
};
