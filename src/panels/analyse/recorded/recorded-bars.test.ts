import { expect, it } from 'vitest';
import { checkRecordedHistory } from './judge-recorded.ts';
import {
  initialScrollPosition,
  type RecordedOperationBar,
  recordedChart,
} from './recorded-bars.ts';

const event = (process: number, type: string, f: string, value: string): string =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}}`;

const stale = [
  event(0, 'invoke', 'write', '1'),
  event(1, 'invoke', 'read', 'nil'),
  event(0, 'ok', 'write', '1'),
  event(1, 'ok', 'read', '1'),
  event(2, 'invoke', 'read', 'nil'),
  event(2, 'ok', 'read', 'nil'),
].join('\n');

it('a recorded history has a verdict, and a bar for each operation, in the order of its lines', () => {
  const read = checkRecordedHistory(stale);
  if (read.kind !== 'history' || read.verdict.kind !== 'violated') throw new Error('It is broken.');
  const { bars, clients, left } = recordedChart(read.history, read.verdict.operations);
  expect(clients).toEqual(['p0', 'p1', 'p2']);
  expect(left).toEqual([0, 0]);
  expect(bars.map(({ client, from, to, text }) => [client, from, to, text])).toEqual([
    ['p0', 0, 2, 'wrote 1'],
    ['p1', 1, 3, 'read 1'],
    ['p2', 4, 5, 'read nothing'],
  ]);
  expect(bars.at(-1)?.violates).toBe(true);
});

it('a long history is drawn only around the violation', () => {
  const lines = Array.from({ length: 2_000 }, (_, place) => [
    event(0, 'invoke', 'write', String(place)),
    event(0, 'ok', 'write', String(place)),
  ]).flat();
  const read = checkRecordedHistory(
    [...lines.slice(0, 2_000), ...stale.split('\n').slice(4), ...lines.slice(2_000)].join('\n'),
  );
  if (read.kind !== 'history' || read.verdict.kind !== 'violated') throw new Error('It is broken.');
  const { bars, left } = recordedChart(read.history, read.verdict.operations);
  expect(bars.some(({ violates }) => violates)).toBe(true);
  expect(left[0] + bars.length + left[1]).toBe(2_001);
});

it('an invalid history is reported with its line', () => {
  expect(checkRecordedHistory('{"version": 1,,\n}')).toMatchObject({ kind: 'problem', line: 1 });
});

it('scrolls to the counterexample, and always shows the violating response', () => {
  const bar = (from: number, to: number, violates: boolean): RecordedOperationBar => ({
    id: `${from}`,
    client: 'p0',
    outcome: 'ok',
    text: '',
    from,
    to,
    violates,
  });
  const bars = [bar(0, 3, false), bar(10, 12, true), bar(30, 33, true), bar(40, 41, false)];
  expect(initialScrollPosition(bars, 100)).toBe(9);
  expect(initialScrollPosition(bars, 20)).toBe(14);
  expect(initialScrollPosition(bars, 2)).toBe(29);
  expect(initialScrollPosition([bar(0, 3, false)], 20)).toBe(0);
});
