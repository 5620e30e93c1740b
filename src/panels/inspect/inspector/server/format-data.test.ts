import { describe, expect, it } from 'vitest';
import { SharedList } from '../../../../sim/data/shared-list.ts';
import { formatData, summariseData, topLevelFields } from './format-data.ts';

describe('plain data as text', () => {
  it.each([
    [null, 'nothing'],
    [3, '3'],
    ['', '""'],
    [false, 'false'],
    [[], 'empty'],
    [{}, 'empty'],
    [{ term: 2, command: { kind: 'put' } }, '{term: 2, command: {kind: put}}'],
    [[1, 2, 3, 4, 5], '[2 more, 3, 4, 5]'],
    [new Map([['x', 1]]), '{x: 1}'],
    [SharedList.of('a', 'b'), '[a, b]'],
  ])('%j reads %s', (value, text) => {
    expect(formatData(value)).toBe(text);
  });

  it('stops at a maximum depth', () => {
    expect(formatData({ a: { b: { c: { d: { e: 1 } } } } })).toBe('{a: {b: {c: {d: {…}}}}}');
  });

  it('gives the fields of an object one by one', () => {
    expect(topLevelFields({ term: 2, votedFor: null })).toEqual([
      { name: 'term', value: 2 },
      { name: 'voted for', value: null },
    ]);
    expect(topLevelFields(7)).toEqual([{ name: 'content', value: 7 }]);
  });

  it.each([
    [SharedList.of({ term: 1 }, { term: 2 }), '2 items'],
    [[{ term: 1 }], '1 item'],
    [{ prevLogIndex: 1, term: 2 }, 'prev log index, term'],
    [new Map([['x', 1]]), 'x'],
    [['n1', 'n2'], null],
    [{}, null],
    ['n1', null],
    [null, null],
  ])('%j has the parts %s', (value, text) => {
    expect(summariseData(value)).toBe(text);
  });
});
