import { describe, expect, it } from 'vitest';
import {
  defineProtocol,
  done,
  ms,
  nodeDescription,
  type WithDefaults,
} from '../../kit/internal.ts';
import { raft } from '../../protocols/raft/index.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { copiesInMessage, storedCopiesAt, storedCopiesOf } from './copies.ts';
import { findCopyErrors } from './testing/check-copies.ts';

const format = (copies: readonly Copy[]): readonly string[] =>
  copies.map(({ label, state }) => `${label} ${state}`);

const write = (protocol: Protocol, count = 1): Run => {
  const run = Run.start(
    protocol,
    {
      protocol: protocol.id,
      seed: 1,
      nodes: 3,
      clients: [{}],
      script: [],
      untilMicros: ms(60_000),
    },
    { monitors: false },
  );
  run.advanceTo(ms(600));
  for (let value = 1; value <= count; value++) {
    run.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: `${value}` },
    });
    run.advanceTo(run.nowMicros + ms(300));
  }
  return run;
};

const act = (run: Run, kind: 'kill' | 'wipeDisk'): readonly string[] => {
  run.intervene({ kind, node: 'n1' });
  run.advanceTo(run.nowMicros + 1);
  return format(storedCopiesAt(run, 'n1').copies);
};

describe('a log', () => {
  it('survives a crash without its commit index, and is lost with the disk', () => {
    const run = write(raft);
    expect(format(storedCopiesAt(run, 'n1').copies)).toEqual(['no-op applied', 'x=1 applied']);
    expect(act(run, 'kill')).toEqual(['no-op held', 'x=1 held']);
    expect(act(run, 'wipeDisk')).toEqual([]);
  });

  it('lists only its end, and still reaches every index', () => {
    const { copies, logs } = storedCopiesAt(write(raft, 30), 'n1');
    expect(copies).toHaveLength(24);
    expect(logs?.[0]?.copyAt(2)?.label).toBe('x=1');
  });
});

describe('a protocol that states no copies', () => {
  const store = defineProtocol<
    WithDefaults<{ state: { versions: Map<string, { value: string }>; count: number } }>
  >({
    id: 'store',
    clients: { operations: ['put', 'get'] },
    initialState: () => ({ versions: new Map(), count: 0 }),
    states: {
      running: {
        request(node, { message: { operation, request } }) {
          if (operation.kind === 'put')
            node.state.versions.set(operation.key, { value: operation.value });
          node.reply(request, done);
        },
      },
    },
  });

  it('shows its map of versions, and loses it in a crash', () => {
    const run = write(store);
    expect(format(storedCopiesAt(run, 'n1').copies)).toEqual(['x=1 applied']);
    expect(storedCopiesAt(run, 'n2').ownsKey?.('x')).toBe(true);
    expect(act(run, 'kill')).toEqual([]);
  });

  it('shows its variables if it has no writes', () => {
    const { copies } = storedCopiesAt(write({ ...store, operations: [] }, 0), 'n1');
    expect(copies.at(-1)).toMatchObject({ label: 'count=0', isVariable: true });
  });

  it('shows the items and pending writes of its own description', () => {
    const { listsVariables: _, ...described } = store;
    const describeNode = () =>
      nodeDescription({
        role: '',
        belief: '',
        fields: {},
        value: 'x=a=b',
        pendingWrites: [{ key: 'y', value: '2' }],
      });
    expect(storedCopiesAt(write({ ...described, describeNode }, 0), 'n1').copies).toMatchObject([
      { key: 'x', value: 'a=b', state: 'applied' },
      { key: 'y', value: '2', state: 'held' },
    ]);
  });

  it('sends the values in its messages as chips', () => {
    const message = { type: 'store', key: 'x', version: { value: '1', count: 4 } };
    expect(format(copiesInMessage(store, message))).toEqual(['x=1 held']);
    expect(copiesInMessage(store, { type: 'ack' })).toEqual([]);
  });
});

it.each<[string, (copy: Copy) => Copy | undefined, RegExp]>([
  ['is missing', () => undefined, /a value without a chip/],
  ['is invented', (copy) => ({ ...copy, label: 'Qz999q' }), /a chip has a value/],
  ['is filled too early', (copy) => ({ ...copy, state: 'applied' }), /no chip for \d+ held/],
  [
    'is in the wrong slot',
    (copy) => ({ ...copy, place: { kind: 'index', index: 1 } }),
    /no chip for 2/,
  ],
])('notices in a walk that a chip %s', (_, change, error) => {
  const holdings: Protocol['holdings'] = (state) => {
    const real = storedCopiesOf(raft, state);
    const copyAt = (index: number) => {
      const copy = real.logs?.[0]?.copyAt(index);
      return copy && change(copy);
    };
    return { ...real, logs: real.logs?.map((log) => ({ ...log, copyAt })) };
  };
  expect([...findCopyErrors({ ...raft, holdings }, 1)].join()).toMatch(error);
});
