import { expect, it } from 'vitest';
import { describeFieldDifference } from './field-difference.ts';

it.each([
  [new Set(['a', 'b']), new Set(['b', 'a']), null],
  [{ x: 1, y: 2 }, { y: 2, x: 1 }, null],
  [new Set(['a']), new Set(['a', 'b', 'c']), 'n2 holds b, c in f, which n1 lacks'],
  [[1, 2, 3, 4, 5, 6, 7], [], 'n1 holds 1, 2, 3, 4, 5 and 2 more in f, which n2 lacks'],
  [['a', 'b'], ['b', 'a'], 'n1 holds f[0] = a and n2 holds f[0] = b'],
  [{ x: { n: 1 } }, { x: { n: 2 } }, 'n1 holds f.x.n = 1 and n2 holds f.x.n = 2'],
  [new Map([['x', new Set([1])]]), new Map(), 'n1 holds f.x = [1] and n2 holds f.x = nothing'],
  [3, 4, 'n1 holds f = 3 and n2 holds f = 4'],
])('compares %o with %o', (one, other, sentence) => {
  expect(
    describeFieldDifference('f', { server: 'n1', value: one }, { server: 'n2', value: other }),
  ).toBe(sentence);
});
