import { expect, it } from 'vitest';
import { readHistory } from '../recorded/read-history.ts';

it.each([
  'green tea',
  '🍵',
  'Dr. No',
  'a, b',
  '10:30',
  '50%',
  '1,000',
  '$5',
  '$1,000.50',
  '5$',
  'a=b',
  'f(x)',
  '[1]',
  '1/2',
  '2026-01-02',
  '+1',
  'a@b.c',
  '3 4',
  '€5',
  '#1',
])('reads the cell %s as one value', (value) => {
  const { history } = readHistory(
    `client,operation,key,value,start,end\nc1,write,drink,"${value}",1,2\nc2,read,drink,"${value}",3,4`,
  );
  expect(history).toMatchObject([{ operation: { key: 'drink', value } }, { result: { value } }]);
});

const writeThenRead = (write: string, read: string) =>
  readHistory(`client,operation,key,value,start,end\nc1,write,${write},1,2\nc2,read,${read},3,4`)
    .history;

it.each([
  ['caf\u00e9', 'cafe\u0301'],
  ['user:1', 'user:1'],
])('takes %s and %s for one key', (key, other) => {
  expect(writeThenRead(`${key},$5`, `${other},$5`)).toMatchObject([
    { operation: { key, value: '$5' } },
    { operation: { key }, result: { value: '$5' } },
  ]);
});

it('refuses a remark beside a result, and quotes only the cell', () => {
  expect(() => writeThenRead('x,1', 'x,1 (stale)')).toThrow('no row writes "1 (stale)"');
});
