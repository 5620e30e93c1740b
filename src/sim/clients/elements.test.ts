import { expect, it } from 'vitest';
import { hashOf } from '../run/fingerprint.ts';
import { elementsOf } from './elements.ts';
import { listResult } from './returned-elements.ts';

it('lists siblings without changing a result’s hash or JSON', () => {
  const [listed, released] = [listResult(['a', 'b']), { kind: 'value', value: 'a,b' }];
  expect(hashOf(listed)).toBe(hashOf(released));
  expect(JSON.stringify(listed)).toBe(JSON.stringify(released));
  expect(elementsOf(listed, new Set(['a', 'b', 'a,b']))).toEqual(['a', 'b']);
});

it.each([
  [null, [], []],
  ['a,b', [], ['a', 'b']],
  ['a,b', ['a', 'b', 'a,b'], ['a,b']],
  ['hello, world,bye', ['hello', 'hello, world', 'bye'], ['hello, world', 'bye']],
  ['initial,a, b', ['a, b'], ['initial', 'a, b']],
])('reads the text %s after the writes %j', (value, written, elements) => {
  expect(elementsOf({ value }, new Set(written))).toEqual(elements);
});
