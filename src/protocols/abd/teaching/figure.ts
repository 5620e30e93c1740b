import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  majorityOf,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { abdNode } from '../algorithm/abd.ts';
import type { Message } from '../algorithm/state.ts';

const PHASES = {
  query: '1a query',
  queryReply: '1b value',
  record: '2a store',
  recordAck: '2b ack',
} as const;

/** The two phases of each operation, and each replica's value and timestamp. */
export const figures: Figures = (input) => {
  const replicas = input.nodes.flatMap(({ state }) => abdNode.read(state) ?? []);
  // By hand, a write stays in its query phase long enough to be mistaken for its coordinator's copy.
  const pending = (input.firstMoveMicros === undefined ? [] : replicas).flatMap(
    ({ operations, self }) =>
      [...operations.values()].flatMap(({ key, phase, write }) =>
        phase === 'query' && write !== undefined ? { key, node: self.id, write } : [],
      ),
  );
  const stored = replicas.flatMap(({ copies }) => [...copies.keys()]);
  const keys = [...new Set([...stored, ...pending.map(({ key }) => key)])].sort();
  const phases = sequenceDiagram<Message>(input, {
    phases: PHASES,
    normalCase: ['request', ...Object.values(PHASES), 'reply'],
  });
  const registers: GridDiagram = {
    kind: 'grid',
    columns: replicas.map(({ self }) => ({ label: self.id, node: self.id })),
    rows: (keys.length === 0 ? ['copy'] : keys).map((key) => ({
      label: key,
      cells: replicas.map(({ copies, self }): FigureBox => {
        const copy = copies.get(key);
        const waiting = pending
          .filter((each) => each.key === key && each.node === self.id)
          .map(({ write }) => `${key}=${write ?? 'none'} pending`);
        if (copy === undefined)
          return {
            text: 'empty',
            details: waiting.length > 0 ? waiting : ['t = 0'],
            style: 'dashed',
          };
        const text = `${key}=${copy.value ?? 'none'}`;
        return {
          text,
          details: [`t = (${copy.stamp.count}, ${copy.stamp.writer})`, ...waiting],
          colour: { value: text },
          style: 'filled',
        };
      }),
    })),
  };
  return [
    {
      id: 'phases-and-timestamps',
      title: 'Phases and timestamps',
      subtitle: `majority: ${majorityOf(replicas.length)} of ${replicas.length}`,
      diagrams: [phases, registers],
    },
  ];
};
