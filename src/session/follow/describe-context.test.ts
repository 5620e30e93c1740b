import { expect, it } from 'vitest';
import { describeServerVariables } from './describe-context.ts';

const list = (before: object, after: object): readonly string[] =>
  describeServerVariables({
    before: { value: 'up', context: { ...before, self: 1 } },
    after: { value: 'up', context: { ...after, self: 2, stateValue: 'up' } },
  }).map(({ before: old, change, name, value }) =>
    [name, change, old, value].filter(Boolean).join(' '),
  );

const entries = (...terms: number[]) => terms.map((term) => ({ term, value: `value ${term}` }));

it('lists the changed variables first, with their old values, and none of the kit’s', () => {
  expect(list({ term: 1, votes: ['n1'] }, { term: 1, votes: ['n1', 'n2'] })).toEqual([
    'votes set [n1] [n1, n2]',
    'term none 1',
  ]);
});

it.each([
  ['an appended item', entries(1, 2), entries(1, 2, 3), ['x[2] added {term: 3, value: value 3}']],
  [
    'the head of a queue',
    entries(1, 2, 3),
    entries(2, 3),
    ['x[0] removed {term: 1, value: value 1}'],
  ],
  [
    'a nested field',
    { 'c1#1': { acks: ['n1'], entries: entries(1, 2) } },
    { 'c1#1': { acks: ['n1', 'n3'], entries: entries(1, 2) } },
    ['x[c1#1].acks set [n1] [n1, n3]'],
  ],
  [
    'a map’s entry',
    new Map([
      ['a', entries(1, 2)],
      ['b', 1],
    ]),
    new Map([
      ['a', entries(1, 2)],
      ['b', 2],
    ]),
    ['x[b] set 1 2'],
  ],
  [
    'a set’s member',
    new Set(['the first long member', 'the second long member']),
    new Set(['the first long member', 'the second long member', 'z']),
    ['x added z'],
  ],
  ['one server’s index', { n1: 1, n2: 1, n4: 1 }, { n1: 1, n2: 2, n4: 1 }, ['x.n2 set 1 2']],
  ['the counts, if most has changed', entries(1, 2, 3, 4, 5), [], ['x set [5 items] []']],
])('shows of a long value only %s', (_, before, after, expected) => {
  expect(list({ x: before }, { x: after })).toEqual(expected);
});

it('counts the members of a long value that has not changed, and keeps them for its tip', () => {
  const state = { value: 'up', context: { log: entries(1, 2) } };
  expect(describeServerVariables({ before: state, after: state })).toEqual([
    {
      name: 'log',
      change: 'none',
      value: '[2 items]',
      detail: '[{term: 1, value: value 1}, {term: 2, value: value 2}]',
    },
  ]);
});

it('shows no change between equal values, and never the same text on both sides', () => {
  const create = () => ({ map: new Map(), set: new Set([1]), nested: { map: new Map([[1, 2]]) } });
  expect(list(create(), create()).map((text) => text.split(' ')[1])).toEqual([
    'none',
    'none',
    'none',
  ]);
  expect(list({ x: entries(1, 2, 3, 4) }, { x: entries(5, 6, 7, 8) })).toEqual(['x set [4 items]']);
});

it('shows the fields of a small object', () => {
  const latest = { time: 1, writer: 'n2', value: 'apple' };
  expect(list({ latest, job: null }, { latest, job: latest })).toEqual([
    'job set null {time: 1, writer: n2, value: apple}',
    'latest none {time: 1, writer: n2, value: apple}',
  ]);
});
