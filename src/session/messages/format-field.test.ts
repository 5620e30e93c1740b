import { expect, it } from 'vitest';
import { formatMessageField } from './format-field.ts';

it.each([
  [{ number: 2, value: 'A' }, 'number 2, value A'],
  [[{ term: 1, command: { key: 'x', value: '1' } }], '[(term 1, command x=1)]'],
  [{ term: 1, command: { kind: 'noop' } }, 'term 1, command noop'],
  [{ n1: 2, n2: 0 }, 'n1: 2, n2: 0'],
  [new Map([['myKey', '{a}']]), 'myKey: {a}'],
  [{}, 'empty'],
])('words the record %j', (value, text) => {
  expect(formatMessageField('field', value)).toBe(text);
});
