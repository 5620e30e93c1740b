import { describe, expect, it } from 'vitest';
import {
  operationChoicesFor,
  operationFormOf,
  parseOperationForm,
  withOperationKind,
} from './operation-form.ts';

const typed = {
  kind: 'put',
  key: ' x ',
  value: ' 7 ',
  expected: '',
  source: 'now',
} as const;

describe('a typed operation', () => {
  it('is trimmed', () => {
    expect(parseOperationForm(typed)).toEqual({ kind: 'put', key: 'x', value: '7' });
    expect(parseOperationForm({ ...typed, kind: 'get' })).toEqual({ kind: 'get', key: 'x' });
  });

  it('expects an absent key where a compare-and-swap expects nothing', () => {
    expect(parseOperationForm({ ...typed, kind: 'cas' })).toMatchObject({ expected: null });
    expect(parseOperationForm({ ...typed, kind: 'cas', expected: '5' })).toMatchObject({
      expected: '5',
    });
  });

  it('needs no key where the operation has none', () => {
    expect(parseOperationForm({ ...typed, kind: 'propose', key: '' })).toEqual({
      kind: 'propose',
      value: '7',
    });
    expect(parseOperationForm({ ...typed, kind: 'sample' })).toEqual({
      kind: 'sample',
      key: 'x',
      source: 'now',
    });
  });

  it('parses a transaction as a list of writes, and reports an invalid one', () => {
    expect(parseOperationForm({ ...typed, kind: 'transaction', value: 'x=1, y = 2' })).toEqual({
      kind: 'transaction',
      writes: [
        { key: 'x', value: '1' },
        { key: 'y', value: '2' },
      ],
    });
    for (const value of ['x', 'x=1,', '=1', 'x=1 y=2']) {
      expect(parseOperationForm({ ...typed, kind: 'transaction', value })).toHaveProperty('wrong');
    }
  });

  it('round-trips positions, multiple keys and administrator actions', () => {
    const forms = [
      { ...typed, kind: 'remove', key: 'x', value: 'a' },
      { ...typed, kind: 'insertAt', key: 'x', value: '2=a b' },
      { ...typed, kind: 'deleteAt', key: 'x', value: '0' },
      { ...typed, kind: 'getAll', key: 'x y', value: '1' },
      { ...typed, kind: 'administer', key: 'x', value: 'members n1 n2 n4' },
      { ...typed, kind: 'administer', key: 'x', value: 'leader n2' },
      { ...typed, kind: 'administer', key: 'x', value: 'split m' },
    ] as const;
    expect(forms.map(parseOperationForm)).toEqual([
      { kind: 'remove', key: 'x', value: 'a' },
      { kind: 'insertAt', key: 'x', index: 2, value: 'a b' },
      { kind: 'deleteAt', key: 'x', index: 0 },
      { kind: 'getAll', keys: ['x', 'y'] },
      { kind: 'administer', action: { kind: 'changeMembers', members: ['n1', 'n2', 'n4'] } },
      { kind: 'administer', action: { kind: 'transferLeadership', to: 'n2' } },
      { kind: 'administer', action: { kind: 'split', atKey: 'm' } },
    ]);
    for (const form of forms) {
      const operation = parseOperationForm(form);
      if ('wrong' in operation) throw new Error(operation.wrong);
      expect(parseOperationForm(operationFormOf(operation))).toEqual(operation);
    }
    for (const value of ['a', '2', '=a']) {
      expect(parseOperationForm({ ...typed, kind: 'insertAt', value })).toHaveProperty('wrong');
    }
    for (const value of ['members', 'leader n1 n2', 'split', 'sleep n1']) {
      expect(parseOperationForm({ ...typed, kind: 'administer', value })).toHaveProperty('wrong');
    }
  });

  it('reports missing fields', () => {
    expect(parseOperationForm({ ...typed, key: ' ' })).toEqual({
      wrong: 'Enter a key, such as x.',
    });
    expect(parseOperationForm({ ...typed, value: '' })).toHaveProperty('wrong');
    expect(parseOperationForm({ ...typed, kind: 'get', value: '' })).not.toHaveProperty('wrong');
    expect(parseOperationForm({ ...typed, kind: 'add', value: 'many' })).toHaveProperty('wrong');
  });
});

describe('the operations offered', () => {
  it('are those that the protocol supports, split into reads and writes', () => {
    const kinds = (draft: 'write' | 'read') =>
      operationChoicesFor(draft, ['put', 'get', 'cas', 'transaction']).map(({ value }) => value);
    expect(kinds('write')).toEqual(['put', 'cas', 'transaction']);
    expect(kinds('read')).toEqual(['get']);
  });
});

describe('the form', () => {
  it('round-trips an operation', () => {
    for (const operation of [
      { kind: 'put', key: 'x', value: '7' },
      { kind: 'get', key: 'y' },
      { kind: 'propose', value: '3' },
      {
        kind: 'transaction',
        writes: [
          { key: 'x', value: '1' },
          { key: 'y', value: '2' },
        ],
      },
      { kind: 'cas', key: 'x', expected: null, value: '1' },
      { kind: 'add', key: 'x', amount: -2 },
    ] as const) {
      expect(parseOperationForm(operationFormOf(operation))).toEqual(operation);
    }
  });

  it('converts between a value and a list when the kind changes', () => {
    const put = operationFormOf({ kind: 'put', key: 'x', value: '7' });
    const list = withOperationKind(put, 'transaction');
    expect(list.value).toBe('x=7');
    expect(withOperationKind(list, 'put')).toMatchObject({ key: 'x', value: '7' });
    expect(withOperationKind(put, 'append')).toMatchObject({ key: 'x', value: '7' });
    const atPlace = withOperationKind(put, 'insertAt');
    expect(parseOperationForm(atPlace)).toEqual({
      kind: 'insertAt',
      key: 'x',
      index: 0,
      value: '7',
    });
    expect(withOperationKind(atPlace, 'put').value).toBe('7');
    const taken = { kind: 'deleteAt', key: 'x', index: 0 };
    expect(parseOperationForm(withOperationKind(atPlace, 'deleteAt'))).toEqual(taken);
  });
});

it('offers custom operations by name, with only the arguments in their signatures', () => {
  expect(operationChoicesFor('write', ['lock(key)'])).toEqual([
    { value: 'lock(key)', label: 'lock' },
  ]);
  expect(parseOperationForm({ ...typed, kind: 'lock(key)', value: '' })).toEqual({
    kind: 'lock(key)',
    key: 'x',
  });
  expect(parseOperationForm({ ...typed, kind: 'broadcast(value)', value: '' })).toHaveProperty(
    'wrong',
  );
});
