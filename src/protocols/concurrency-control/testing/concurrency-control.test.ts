import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { randomRuns } from '../../testing/random-runs.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { databaseNode } from '../algorithm/node.ts';
import { concurrencyControl } from '../index.ts';

const play = (settings: string, ...lines: readonly string[]) =>
  storyRun(
    concurrencyControl,
    ['# Test (ends 9 s)', `with textbook, ${settings}`, ...lines].join('\n'),
  );
const inTurn = (method: string, ...steps: readonly string[]) =>
  play(`method ${method}`, ...steps.map((step, index) => `${100 * (index + 1)} ms ${step}`));
const repliesOf = ({ operations }): string =>
  operations.map(({ outcome, result }) => result?.value ?? outcome).join(' ');
const stateOf = (run, id: string) => databaseNode.of(run.world.node(id).state);

it('refuses steps that make no sense, and leaves the transaction open', () => {
  const run = inTurn(
    'none',
    'c1 commit',
    'c1 begin',
    'c1 begin',
    'c1 scan z..x',
    'c1 read x',
    'c1 commit',
  );
  expect(repliesOf(run)).toBe('fail ok fail fail 100 ok');
});

it('lets a restarted transaction keep its age under wait-die', () => {
  const steps = [
    'c1 write x=1',
    'c2 write x=2',
    'c1 commit',
    'c1 write x=3',
    'c2 begin',
    'c2 write x=4',
    'c1 commit',
  ];
  expect(repliesOf(inTurn('wait-die', ...steps))).toBe('ok fail ok ok ok ok ok');
});

it('applies wait-die and wound-wait to a reader that overtakes a waiting writer', () => {
  const steps = ['c3 begin', 'c2 begin', 'c1 read x', 'c2 write x=2', 'c3 read x'];
  const three = (method: string, order: readonly string[]) =>
    play(
      `clients 3, lockQueue off, method ${method}`,
      ...order.map((step, index) => `${100 * (index + 1)} ms ${step}`),
    );
  expect(repliesOf(three('wait-die', steps))).toBe('ok ok 100 fail 100');
  const wounding = ['c1 read x', 'c2 write x=2', 'c3 read x', 'c3 commit', 'c1 commit'];
  expect(repliesOf(three('wound-wait', wounding))).toBe('100 ok 100 fail ok');
});

it('keeps locks and open transactions when every server restarts', () => {
  const run = inTurn(
    'two-phase-locking',
    'c1 write x=1',
    'crash n1 n2 n3',
    'restart all',
    'c2 read x',
    'c1 commit',
  );
  expect(repliesOf(run)).toBe('ok 1 ok');
});

it('aborts a step that needs a crashed server, and releases the other locks', () => {
  const run = play('seed 1', '0 ms crash n3', '100 ms c1 write x=1, c1 read y', '200 ms c2 read x');
  expect(run.operations.map(({ reason, result }) => reason ?? result?.value)).toEqual([
    undefined,
    'T1 was aborted, because n3 has not answered in time',
    '100',
  ]);
});

it('keeps an old snapshot readable, and discards versions that nobody needs', () => {
  const writes = [1, 2, 3, 4, 5, 6].flatMap((value) => [`c2 write x=${value}`, 'c2 commit']);
  const run = inTurn(
    'snapshot-isolation',
    'c1 begin',
    ...writes,
    'c1 read x',
    'c1 commit',
    ...writes,
  );
  expect(run.operations[13]?.result).toEqual({ kind: 'value', value: '100' });
  expect(stateOf(run, 'n2').versions.map(({ value }) => value)).toEqual(['4', '5', '6']);
});

it('finds a cycle that passes through a transaction which ended long before', () => {
  const run = play(
    'clients 3, method snapshot-isolation',
    '100 ms c1 read y',
    '200 ms c2 write y=2, c2 commit',
    '400 ms c3 scan x..y, c3 commit',
    '600 ms c1 write x=1, c1 commit',
  );
  expect(run.broken.map(({ violation }) => violation.sentence)).toEqual([
    expect.stringContaining('T1 → T2 → T3 → T1'),
  ]);
});

it.each([
  ['read-committed', ['no-lost-updates', 'no-read-skew', 'serializability']],
  ['snapshot-isolation', ['serializability']],
  ['wound-wait', []],
])('violates under %s only what it gives up, whatever the faults', (method, expected) => {
  const { broken } = randomRuns(concurrencyControl, {
    parameters: { method },
    operations: ['read(key)', 'read(key)', 'write(key+value)', 'commit()'],
  });
  expect(broken.map((id) => id.split('/')[1])).toEqual(expected);
});

const verdictOf = (run, name: string) =>
  judgeRun(run).find(({ id }) => id === `concurrency-control/${name}`);

it('keeps serializability pending until a transaction on an open cycle ends', () => {
  const statusAfter = (...ends: string[]) =>
    verdictOf(
      inTurn('none', 'c1 read x', 'c2 read x', 'c1 write x=1', 'c2 write x=2', ...ends),
      'serializability',
    ).status;
  expect(statusAfter()).toBe('undecided');
  expect(statusAfter('c1 commit')).toBe('undecided');
  expect(statusAfter('c1 commit', 'c2 abort')).toBe('holds');
});

it('finds that a reader saw half of a transaction whose other half was wiped', () => {
  const wiped = [
    'c1 write x=70',
    'c1 write y=1',
    'c1 write y=130',
    'crash n3',
    'wipe n3',
    'restart n3',
    'c1 commit',
  ];
  const audit = ['c2 scan x..y', 'c2 commit'];
  const run = inTurn('two-phase-locking', ...wiped, ...audit);
  expect(verdictOf(run, 'serializability').status).toBe('violated');
  expect(verdictOf(run, 'no-read-skew').status).toBe('violated');
  const repaired = inTurn(
    'two-phase-locking',
    ...wiped,
    'c1 write x=5',
    'c1 write y=6',
    'c1 commit',
    ...audit,
  );
  expect(verdictOf(repaired, 'serializability').status).toBe('holds');
});

it('repeats a lost step, and keeps liveness pending while a step has no reply', () => {
  const lost = ['50 ms c1 write x=1', '200 ms crash n1', '250 ms c1 commit', '300 ms restart n1'];
  expect(repliesOf(play('method none', ...lost))).toBe('ok ok');
  expect(verdictOf(play('no-retries', ...lost), 'liveness').status).toBe('undecided');
  expect(
    verdictOf(inTurn('two-phase-locking', 'c1 write x=1', 'c2 read x'), 'liveness').status,
  ).toBe('undecided');
});
