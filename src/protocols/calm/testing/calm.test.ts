import { expect, it, vi } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { SharedList } from '../../../kit/internal.ts';
import { libraryRun, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { calm } from '../index.ts';
import { conformance } from './conformance.testing.ts';

const lastOperation = (script: string) =>
  storyRun(calm, `# (ends 500 ms)\nwith textbook\n${script}`).operations.at(-1);

it.each([
  ['detect A', 'deadlocked'],
  ['detect root', 'no cycle yet'],
  ['collect A', 'live'],
])('answers "%s" at an isolated server', (query, value) => {
  expect(
    lastOperation(`0 ms isolate n1, c1 edge root=A to n1, c1 edge A=A to n1, c1 ${query} to n1`)
      ?.result,
  ).toMatchObject({ value });
});

it('reports garbage only after hearing from every server', () => {
  const script = '0 ms isolate n3, c1 collect A to n1';
  expect(lastOperation(script)?.outcome).toBe('open');
  expect(lastOperation(`${script}\n100 ms heal`)?.result).toMatchObject({ value: 'garbage' });
});

it('checks out a sealed cart, but not a disorderly one, while an uninvolved server is down', () => {
  const checkout = (cart: string) =>
    libraryRun(calm, 'sealed-cart', { parameters: { cart } }).operations.at(-1);
  expect(checkout('sealed')?.result).toMatchObject({ value: 'pen' });
  expect(checkout('disorderly')?.outcome).toBe('open');
});

it('refuses an item that would read as two', () => {
  expect(lastOperation('0 ms c1 insert cart="a,b" to n1')?.reason).toContain('comma');
});

it.each(['n1', 'n2'])(
  'stops waiting for a barrier once an edge at %s shows that the object is live',
  (server) => {
    const run = storyRun(
      calm,
      `# (ends 300 ms)\nwith textbook\n0 ms crash n3, c1 collect A to n1\n100 ms c2 edge root=A to ${server}`,
    );
    expect(run.operations[0]?.result).toMatchObject({ value: 'live' });
  },
);

it('sends a backlog of several batches within one retransmission interval', () => {
  const run = storyRun(
    calm,
    `# (ends 2.1 s)
    with textbook, nodes 2, latency 1 ms, resendInterval 2 s
    0 ms isolate n2
    ${'1 ms c1 edge A=B to n1\n'.repeat(260)}
    1.9 s heal, c2 collect A to n2`,
  );
  expect(run.operations.at(-1)?.result).toMatchObject({ value: 'garbage' });
});

it.each([
  [
    'destructive',
    'an add that follows a remove',
    'c1 remove cart=a to n1, c1 insert cart=a to n1',
    'a',
  ],
  [
    'disorderly',
    'a client restart',
    'c1 insert cart=a to n1\n50 ms crash c1\n60 ms restart c1',
    'a',
  ],
])('accepts a %s checkout after %s', (cart, _name, script, value) => {
  const run = storyRun(
    calm,
    `# (ends 300 ms)\nwith textbook, cart ${cart}\n0 ms ${script}\n100 ms c1 checkout cart to n1`,
  );
  expect(run.operations.at(-1)?.result).toMatchObject({ value });
  expect(run.broken).toEqual([]);
});

it('does not guarantee a sealed checkout to a client that has lost its manifest', () => {
  const run = storyRun(
    calm,
    `# (ends 300 ms)
    with textbook, cart sealed
    0 ms c1 insert cart=a to n1
    50 ms crash c1
    60 ms restart c1
    100 ms c1 checkout cart to n1`,
  );
  expect(run.operations.at(-1)?.result).toMatchObject({ value: null });
  expect(judgeRun(run, { properties: ['calm/no-retraction'] })).toMatchObject([
    { holds: false, promised: false },
  ]);
});

it('reports a detector that misses a cycle, although none of its answers is retracted', () => {
  const run = conformance.witnesses?.['calm/detects-deadlocks']?.(calm);
  expect(run?.broken.map(({ monitor }) => monitor.id)).toEqual(['calm/detects-deadlocks']);
});

it('reports a stalled barrier even after its client has given up', () => {
  const drops = Array.from(
    { length: 9 },
    (_, round) => `${round === 0 ? 15 : 5 + 200 * round} ms drop n1>n2#${round + 1}`,
  );
  const run = storyRun(
    calm,
    ['# (ends 2 s)', 'with textbook, timeout 100 ms', '0 ms c1 collect A to n1', ...drops].join(
      '\n',
    ),
  );
  expect(run.broken.map(({ monitor }) => monitor.id)).toEqual(['calm/answers']);
});

it('answers a query in time after a long partition', () => {
  const run = storyRun(
    calm,
    `# (ends 2 s)
    with nodes 2, latency 10 ms, disks 0 ms, resendInterval 25 ms
    with c1 prefers n1, c1 edge on x every 1 ms to 1 ms until 1.5 s
    0 ms partition n1 | n2, distance c1 to n1 0.1 ms
    1.6 s c2 collect A to n2
    1.7 s heal`,
  );
  expect(verdictOf(run, 'calm/answers')).toBe(true);
  expect(run.operations.at(-1)?.result).toMatchObject({ value: 'garbage' });
});

it('refuses a request that arrives after a later one from its restarted client', () => {
  const run = storyRun(
    calm,
    `# (ends 1 s)
    with nodes 2, latency 10 ms
    10 ms c1 edge A=B to n1
    15 ms delay request by 100 ms
    20 ms crash c1
    30 ms restart c1
    105 ms c1 edge B=C to n1
    700 ms c1 detect A to n1`,
  );
  expect(verdictOf(run, 'calm/coordination-free')).toBe(true);
});

it('does not guarantee a correct checkout to clients that retry', () => {
  const run = storyRun(
    calm,
    `# (ends 1.2 s)
    with nodes 3, attempts 2, timeout 200 ms, cart disorderly
    0 ms drop reply
    10 ms c1 insert cart=book to n1
    1 s c1 checkout cart to n1`,
  );
  expect(judgeRun(run, { properties: ['calm/no-retraction'] })).toMatchObject([
    { holds: false, promised: false },
  ]);
});

it('reads each input a bounded number of times, however long the run is', () => {
  const readsPerOperation = (seconds: number): number => {
    const spies = [
      vi.spyOn(SharedList.prototype, 'slice'),
      vi.spyOn(SharedList.prototype, Symbol.iterator),
    ] as const;
    const run = storyRun(
      calm,
      `# (ends ${seconds} s)
      with textbook, c1 insert remove checkout on cart every 50 ms
      with c2 edge detect collect on root 1 2 3 every 50 ms`,
    );
    const lists = [
      ...spies[0].mock.results.map(({ value }) => value),
      ...spies[1].mock.contexts,
    ] as readonly { readonly length: number }[];
    for (const spy of spies) spy.mockRestore();
    return lists.reduce((sum, { length }) => sum + length, 0) / run.operations.length;
  };
  const short = readsPerOperation(2);
  expect(short).toBeGreaterThan(0);
  expect(readsPerOperation(20)).toBeLessThan(1.5 * short);
});

it('answers from its stored inputs after a restart', () => {
  const before =
    '0 ms c1 insert cart=book to n1, c1 edge A=A to n1\n200 ms crash n1\n250 ms restart n1';
  expect(lastOperation(`${before}\n300 ms c1 detect A to n1`)?.result).toMatchObject({
    value: 'deadlocked',
  });
  expect(lastOperation(`${before}\n300 ms c1 checkout cart to n1`)?.result).toMatchObject({
    value: 'book',
  });
});
