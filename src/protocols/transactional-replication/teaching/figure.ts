import {
  type FigureBox,
  type Figures,
  type GridDiagram,
  nodeHeading,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { blockersOf } from '../algorithm/locks.ts';
import { databaseNode } from '../algorithm/node.ts';
import type { Lock, Message } from '../algorithm/state.ts';

const MAX_KEYS = 3;
const PHASES = {
  lock: 'lock',
  locked: 'grant',
  prepare: 'prepare',
  yes: 'vote',
  commit: 'commit',
} as const;

/** Shows each transaction's strongest lock among those given. */
const lockBox = (locks: readonly Lock[], all: readonly Lock[]): FigureBox | null => {
  const [first, ...others] = new Map(locks.map((lock) => [lock.owner.id, lock])).values();
  if (first === undefined) return null;
  const format = ({ mode, owner }: Lock): string => `${owner.request.client} ${mode}`;
  const waits = blockersOf(all, first)
    .slice(0, 1)
    .map(({ request }) => `waits for ${request.client}`);
  const grantedStyle = first.mode === 'write' ? 'filled' : 'outlined';
  return {
    text: format(first),
    details: [...waits, ...others.slice(0, 1).map(format)],
    colour: { value: first.owner.request.client },
    style: first.isGranted ? grantedStyle : 'dashed',
  };
};

/** The messages of recent transactions, above every server's lock table. */
export const figures: Figures = (input) => {
  const servers = input.nodes.map(({ state, status }) => {
    const { copies, locks, prepared } = databaseNode.of(state);
    return {
      copies,
      locks: status === 'down' ? locks.filter(({ owner }) => prepared.has(owner.id)) : locks,
    };
  });
  const lockedKeys = servers.flatMap(({ locks }) => locks.map(({ key }) => key));
  const keys = [...new Set([...lockedKeys, ...servers.flatMap(({ copies }) => [...copies.keys()])])]
    .slice(0, MAX_KEYS)
    .sort();
  const table: GridDiagram = {
    kind: 'grid',
    columns: input.nodes.map(({ id }) => nodeHeading(input, id)),
    rows: (keys.length === 0 ? ['x'] : keys).flatMap((key) => {
      const boxes = (isGranted: boolean) =>
        servers.map(({ locks }) =>
          lockBox(
            locks.filter((lock) => lock.key === key && lock.isGranted === isGranted),
            locks,
          ),
        );
      const waiting = boxes(false);
      return [
        {
          label: `lock ${key}`,
          cells: boxes(true).map((box): FigureBox => box ?? { text: 'free', style: 'plain' }),
        },
        ...(waiting.some((box) => box !== null) ? [{ label: `queue ${key}`, cells: waiting }] : []),
      ];
    }),
  };
  const messages = sequenceDiagram<Message>(input, {
    phases: {
      ...PHASES,
      lock: ({ isRetry }) => (isRetry ? null : PHASES.lock),
      request: null,
      reply: null,
      ack: null,
    },
    normalCase: Object.values(PHASES),
  });
  return [{ id: 'locks-and-commit', title: 'Locks and commit', diagrams: [messages, table] }];
};
