import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { memberNode } from '../algorithm/node.ts';
import { type Entry, formatPriority, type Message } from '../algorithm/state.ts';
import { ALGORITHM_NAMES } from '../paper.ts';

const MIN_COLUMNS = 3;
const MAX_COLUMNS = 5;

const entryBox = (entry: Entry | undefined, isDelivered: boolean): FigureBox | null => {
  if (entry === undefined) return null;
  const queued = entry.isFinal ? 'outlined' : 'dashed';
  return {
    text: entry.update.label,
    details: [formatPriority(entry.priority)],
    colour: { value: entry.update.label },
    style: isDelivered ? 'filled' : queued,
  };
};

/** Each server's deliveries followed by its hold-back queue, above the messages. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state }) => memberNode.of(state));
  const algorithm = servers[0]?.self.parameters.algorithm ?? 'lamport';
  const longest = Math.max(...servers.map((each) => each.delivered.length + each.queue.length));
  const mostDelivered = Math.max(...servers.map(({ delivered }) => delivered.length));
  // A long queue must not push the latest delivery out of view.
  const end = Math.max(MIN_COLUMNS, Math.min(longest, mostDelivered + MAX_COLUMNS - 1));
  const count = Math.min(end, MAX_COLUMNS);
  const indexes = Array.from({ length: count }, (_, column) => end - count + column);
  const queues: GridDiagram = {
    kind: 'grid',
    axis: 'order',
    log: '',
    columns: indexes.map((index) => ({ label: `${index + 1}` })),
    rows: servers.map(({ delivered, queue, self }) => ({
      label: self.id,
      node: self.id,
      cells: indexes.map((index) =>
        index < delivered.length
          ? entryBox(delivered.at(index), true)
          : entryBox(queue[index - delivered.length], false),
      ),
    })),
    legend:
      algorithm === 'isis'
        ? { filled: 'delivered', outlined: 'agreed', dashed: 'proposed' }
        : { filled: 'delivered', outlined: 'held back' },
  };
  const messages = sequenceDiagram<Message>(input, {
    phases: { request: null, reply: null, stamped: 'multicast', unordered: 'multicast' },
    normalCase: algorithm === 'isis' ? ['multicast', 'propose', 'agreed'] : ['multicast', 'ack'],
  });
  return [
    {
      id: 'queues',
      title: 'Queues',
      subtitle: ALGORITHM_NAMES[algorithm],
      diagrams: [queues, messages],
    },
  ];
};
