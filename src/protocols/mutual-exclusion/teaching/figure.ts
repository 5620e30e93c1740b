import {
  type FigureBox,
  type FigureInput,
  type Figures,
  type GridDiagram,
  nodeHeading,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { votingSet } from '../algorithm/maekawa.ts';
import { mutexNode, usesTimestamps } from '../algorithm/node.ts';
import type { LockRequest, Message, Server } from '../algorithm/state.ts';
import { ALGORITHM_NAMES } from '../paper.ts';

const STATE_BOXES: Readonly<Record<Server['role'], FigureBox>> = {
  released: { text: 'released', style: 'plain' },
  wanted: { text: 'wanted', colour: 'active' },
  held: { text: 'held', colour: 'done', style: 'filled' },
};
const DOWN: FigureBox = { text: 'down', style: 'dashed' };
const MIN_QUEUE_COLUMNS = 2;

const queueGrid = (input: FigureInput, servers: readonly Server[]): GridDiagram => {
  const parameters = servers[0]?.self.parameters;
  const isRing = parameters?.algorithm === 'ring';
  const length = Math.max(MIN_QUEUE_COLUMNS, ...servers.map(({ queue }) => queue.length));
  const heading = parameters?.algorithm === 'ricart-agrawala' ? 'deferred' : 'queue';
  const labels = isRing
    ? ['token']
    : Array.from({ length }, (_, index) => (index === 0 ? heading : ''));
  const requestBox = ({ id, timestamp }: LockRequest): FigureBox => ({
    text: parameters !== undefined && usesTimestamps(parameters) ? `${timestamp}, ${id}` : id,
    shortText: id,
    colour: { value: id },
    nodes: [id],
  });
  return {
    kind: 'grid',
    columns: ['state', ...labels].map((label) => ({ label })),
    rows: servers.map(({ hasToken, queue, role, self: { id } }, index) => {
      const boxes: readonly FigureBox[] =
        input.nodes[index]?.status === 'down'
          ? [DOWN]
          : [STATE_BOXES[role], ...(hasToken ? [{ text: 'token' }] : queue.map(requestBox))];
      const cells = Array.from({ length: labels.length + 1 }, (_, column) => boxes[column] ?? null);
      return { label: id, node: id, cells };
    }),
  };
};

/** One row for each server's voting set, with the votes that it holds. */
const votingGrid = (input: FigureInput, servers: readonly Server[]): GridDiagram => ({
  kind: 'grid',
  columns: servers.map(({ self: { id } }) => ({ label: id, node: id })),
  rows: servers.map(({ permissions, role, self, voters }) => ({
    ...nodeHeading(input, self.id),
    cells: servers.map(({ self: { id } }): FigureBox | null => {
      if (!votingSet({ self, voters }).includes(id)) return null;
      if (role === 'released') return { text: id };
      const style = permissions.includes(id) ? 'filled' : 'dashed';
      return { text: id, style, colour: role === 'held' ? 'done' : 'active' };
    }),
  })),
  legend: { outlined: 'voter', filled: 'vote held', dashed: 'vote missing' },
});

/** The messages, above each server's state and queue or, for Maekawa's algorithm, its votes. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => mutexNode.of(state));
  const algorithm = servers[0]?.self.parameters.algorithm ?? 'central';
  const messages = sequenceDiagram<Message>(input, {
    phases: {
      request: null,
      reply: null,
      lockRequest: 'request',
      lockReply: 'reply',
      application: 'message',
    },
  });
  const queues = {
    id: 'requests',
    title: 'Requests',
    subtitle: ALGORITHM_NAMES[algorithm],
    diagrams: [messages, queueGrid(input, servers)],
  };
  return algorithm === 'maekawa'
    ? [{ id: 'voting-sets', title: 'Voting sets', diagrams: [votingGrid(input, servers)] }, queues]
    : [queues];
};
