import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import { Run } from '../sim/run/run.ts';
import { compare } from './compare.ts';
import { startOf, validateComparison } from './runs/run-start.ts';
import { defaultWorkload } from './runs/workload.ts';
import type { ComparisonSpec, ProtocolComparison } from './table/comparison.ts';
import { formatRedundancy } from './table/format.ts';
import { transactionsCell } from './table/verdict-cells.ts';
import { localWorker } from './testing/local-worker.ts';
import { measureColumn } from './testing/measure-column.ts';

const order: ComparisonSpec = {
  story: 'leader-dies',
  servers: 5,
  workload: defaultWorkload,
  contenders: [
    { protocol: 'raft' },
    { protocol: 'primary-backup', parameters: { acknowledge: 'none', shipDelay: 50_000 } },
    { protocol: 'two-phase-commit' },
  ],
  seeds: { first: 1, last: 8 },
};

const statesOf = async (workers: number): Promise<readonly ProtocolComparison[]> => {
  const states: ProtocolComparison[] = [];
  const pool = Array.from({ length: workers }, localWorker);
  for await (const state of compare(order, { loadProtocol, workers: pool })) states.push(state);
  expect(pool.every(({ isStopped }) => isStopped())).toBe(true);
  return states;
};

const states = await statesOf(1);
const whole = states.at(-1);
if (whole === undefined) throw new Error('Nothing was compared.');
const cellsOf = (column: number) => {
  const found = whole.columns[column];
  if (found === undefined) throw new Error(`There is no column ${column}.`);
  return found.cells;
};

describe('a comparison', () => {
  it('yields partial tables and then the complete one', () => {
    const done = states.map((state) => state.done);
    expect(done.length).toBeGreaterThan(2);
    expect(done).toEqual(done.toSorted((one, other) => one - other));
    expect(whole.done).toBe(whole.total);
    expect(states[0]?.columns.at(-1)?.cells.consistency).toEqual({ kind: 'pending' });
    expect(whole.columns.map(({ runs }) => runs)).toEqual([8, 8, 8]);
  });

  it('gives the same result with any number of workers', async () => {
    expect((await statesOf(3)).at(-1)).toEqual(whole);
  });

  it('stops when the caller leaves the loop or aborts', async () => {
    const [left, told] = [localWorker(), localWorker()];
    for await (const state of compare(order, { loadProtocol, workers: [left] })) {
      expect(state.done).toBeLessThan(state.total);
      break;
    }
    expect(left.isStopped()).toBe(true);
    const stop = new AbortController();
    let last: ProtocolComparison | null = null;
    for await (const state of compare(order, {
      loadProtocol,
      workers: [told],
      signal: stop.signal,
    })) {
      last = state;
      stop.abort();
    }
    expect(told.isStopped()).toBe(true);
    expect(last?.done).toBeLessThan(whole.total);
  });

  it('reports a protocol’s missing capabilities instead of a number', () => {
    expect(cellsOf(2).readLatency).toEqual({ kind: 'none', reason: 'no reads' });
    expect(cellsOf(0).severalKeys).toMatchObject({ kind: 'none' });
    expect(cellsOf(2).severalKeys).toMatchObject({ kind: 'answer', is: 'good' });
  });

  it('links each number to a run that opens at the relevant time', async () => {
    const [column] = whole.columns;
    const { withoutWrites } = cellsOf(0);
    const raft = await loadProtocol('raft');
    if (column === undefined || raft === null || withoutWrites.kind !== 'number') throw new Error();
    const opening = await startOf(order, column.contender, withoutWrites.worst, loadProtocol);
    const run = Run.start(raft, opening.scenario);
    run.advanceTo(opening.scenario.untilMicros);
    const { atMicros } = opening;
    const nextAnswer = run.operations
      .filter(({ operation, outcome }) => operation.kind === 'put' && outcome === 'ok')
      .map(({ completedAtMicros }) => completedAtMicros ?? 0)
      .filter((completed) => completed > atMicros)
      .toSorted((one, other) => one - other)[0];
    expect((nextAnswer ?? 0) - atMicros).toBe(withoutWrites.spread.max);
  });

  it('reports why a specification cannot be run', async () => {
    const wrong = (comparedProtocol: ComparisonSpec['contenders'][number], story = order.story) =>
      validateComparison({ ...order, story, contenders: [comparedProtocol] }, loadProtocol);
    expect(await wrong({ protocol: 'raft' })).toBeNull();
    expect(await wrong({ protocol: 'zap' })).toMatch(/no protocol zap/);
    expect(await wrong({ protocol: 'raft' }, 'zap')).toMatch(/no story zap/);
    expect(await wrong({ protocol: 'raft', parameters: { batchSize: 0 } })).toMatch(/batchSize/);
  });

  it('rejects a duplicate contender, however it is written', async () => {
    const together = (...contenders: ComparisonSpec['contenders']) =>
      validateComparison({ ...order, contenders }, loadProtocol);
    const raft = { protocol: 'raft' };
    const twice = /^Raft is listed twice/;
    expect(await together(raft, { protocol: 'paxos' }, raft)).toMatch(twice);
    expect(await together(raft, { ...raft, parameters: { noOpOnElection: true } })).toMatch(twice);
    expect(await together(raft, { ...raft, rulesOff: ['raft/one-vote-a-term'] })).toBeNull();
  });
});

it('refuses a comparison that exceeds a limit', async () => {
  expect(
    await validateComparison({ ...order, seeds: { first: 1, last: 1e9 } }, loadProtocol),
  ).toMatch(/runs, but the limit is 100,000/);
  const workload = { ...defaultWorkload, loop: { kind: 'open', everyMicros: [1, 1] } } as const;
  expect(await validateComparison({ ...order, workload }, loadProtocol)).toMatch(
    /per simulated second, but the limit is 50,000/,
  );
});

it('heads each column with its copies, fault tolerance and timeouts', () => {
  expect(whole.columns.map(formatRedundancy)).toEqual([
    '5 copies, writable with f = 2, durable with 2 destroyed',
    '5 copies, writable with f = 2, durable with 0 destroyed',
    '1 copy, writable with f = 0, durable with 0 destroyed',
  ]);
  expect(whole.columns[0]?.timeouts).toEqual(['election 150 ms to 300 ms', 'client 150 ms']);
});

it('reports a violation of atomicity and links to its run', async () => {
  const { measures, setup } = await measureColumn('calm', 'three-phase-commit', 2);
  const cellWith = (property: string) => {
    const violations = [{ verdict: `three-phase-commit/${property}`, atMicros: 7 }];
    return transactionsCell(
      measures.map((run) => (run.seed === 2 ? { ...run, violations } : run)),
      setup.protocol,
    );
  };
  expect(cellWith('coexistence')).toMatchObject({ is: 'good' });
  expect(cellWith('atomicity')).toMatchObject({
    text: 'not atomic in 1 of 2 runs',
    shown: { seed: 2, atMicros: 7 },
  });
});
