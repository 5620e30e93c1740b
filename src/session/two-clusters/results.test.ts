import { expect, test } from 'vitest';
import { storedCopiesAt } from '../../narration/cluster.ts';
import { comparePairTotals, type PairResultCell } from '../../narration/pairs.ts';
import { STORES } from '../../scenario/pairable.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import type { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { healAll } from '../actions/commands.ts';
import { sendDefaultRead, sendDefaultWrite } from '../actions/instant-requests.ts';
import { partitionServers } from '../network/create-partition.ts';
import { sidesWithRunningServer } from '../network/sides.ts';
import { openFreePlayForPair, type TestPair } from './testing/open-pair.ts';

const valuesRead = ({ operation, result }: OperationRecord): readonly (string | null)[] =>
  operation.kind === 'get' && result?.kind === 'value' ? (result.elements ?? [result.value]) : [];

const isCalledLost = ({ detail }: PairResultCell): boolean =>
  /^then (lost|discarded)$/.test(detail);

/** Checks a cell's words against its client's history and the servers' copies. Each write has its own value. */
const checkCell = (run: Run, cell: PairResultCell): void => {
  const request = run.operations.find(({ id }) => id === cell.request?.id);
  if (request === undefined) return;
  const { completedAtMicros, invokedAtMicros, operation, outcome } = request;
  const where = `${run.protocol.id}, ${request.id} at ${run.nowMicros}: ${cell.text} ${cell.detail}`;
  expect(cell.waitMicros, where).toBe((completedAtMicros ?? run.nowMicros) - invokedAtMicros);
  expect(cell.detail, where).not.toBe('not followed');
  if (operation.kind !== 'put') return;
  expect(cell.text === 'Saved', where).toBe(outcome === 'ok');
  const holders = serverIds(run.scenario).filter((id) =>
    storedCopiesAt(run, id).copies.some(({ value }) => value === operation.value),
  );
  for (const id of cell.detail.match(/n\d+/g) ?? []) expect(holders, where).toContain(id);
  if (!isCalledLost(cell)) return;
  expect(
    holders.filter((id) => run.world.node(id).status === 'up'),
    where,
  ).toEqual([]);
  const later = run.operations.filter((each) => each.invokedAtMicros > (cell.changedAtMicros ?? 0));
  expect(later.flatMap(valuesRead), where).not.toContain(operation.value);
};

const check = ({ rows, runs }: TestPair): void => {
  const table = rows();
  const totals = comparePairTotals(runs());
  for (const [side, run] of runs().entries()) {
    const cells = table.flatMap((row) => row.cells[side] ?? []);
    for (const cell of cells) checkCell(run, cell);
    const totalOf = (title: string): number =>
      Number.parseInt(
        totals.find((row) => row.title.startsWith(title))?.cells[side]?.text ?? '0',
        10,
      );
    expect(totalOf('Requests served')).toBe(
      run.operations.filter(({ outcome }) => outcome === 'ok').length,
    );
    expect(totalOf('Acknowledged writes')).toBe(cells.filter(isCalledLost).length);
    expect(totalOf('Stale reads')).toBe(cells.filter(({ detail }) => detail === 'stale').length);
  }
};

test.each(STORES.map((id, seed) => [id, seed] as const))(
  'a split of %s is told as the histories and copies have it (seed %i)',
  async (id, seed) => {
    let count = 0;
    const choose = <Item>(items: readonly Item[]): Item =>
      pick(draw(streamKey(seed, id), count++), items);
    const pair = await openFreePlayForPair(id);
    const { caption, compare, first, runs, wait } = pair;
    const [other, parameters] = choose([
      ['primary-backup', { acknowledge: 'none' }],
      ['multi-master', { masters: 'all' }],
      ['dynamo', {}],
    ] as const);
    await compare(other, parameters);
    const pass = (...millis: readonly number[]): void => {
      wait(choose(millis));
      check(pair);
    };
    sendDefaultWrite(undefined, first);
    pass(400);
    partitionServers(choose([['n1'], ['n1', 'n2'], ['n3']]), first);
    pass(10, 700);
    for (const send of [sendDefaultWrite, sendDefaultRead])
      for (const { target } of sidesWithRunningServer(runs()[0])) {
        send({ client: null, server: target }, first);
        pass(60, 200);
      }
    pass(10, 3_100);
    healAll(first);
    pass(30);
    pass(3_500);
    const healed = caption() ?? '';
    for (const value of ['2', '3']) expect(healed).toContain(`=${value}`);
    sendDefaultRead(undefined, first);
    pass(600);
    const kept = /Each cluster has kept \S+ write \w+=(\d)/.exec(healed)?.[1];
    for (const read of runs().flatMap(({ operations }) => operations.slice(-1)))
      if (kept && read.outcome === 'ok') expect(valuesRead(read), healed).toContain(kept);
    first.intervene({ kind: 'kill', node: 'n2' });
    pass(300);
    expect(caption()).not.toMatch(/discarded|lost|kept/);
  },
);
