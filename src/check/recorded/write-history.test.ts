import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { byKey, type HistoryOperation, type KeyOperation } from '../history.ts';
import { judgeLinearizable } from '../linearizability/linearizable.ts';
import { inferModel, type ModelName } from '../linearizability/models.ts';
import { getAll, put, smallHistories } from '../testing/histories.ts';
import { readHistory } from './read-history.ts';
import { historyAsEdn, historyAsJsonLines, representableIn } from './write-history.ts';

const KINDS: readonly (readonly [ModelName, readonly KeyOperation['kind'][]])[] = [
  ['cas-register', ['put', 'get', 'get', 'cas', 'delete']],
  ['counter', ['add', 'get']],
  ['set', ['insert', 'get']],
  ['append-list', ['append', 'get']],
];

/** Drops what EDN cannot represent: IDs, the responding server, and refused swaps. */
const plain = ({ client, operation, outcome, result }: HistoryOperation) =>
  result?.kind === 'swapped' && !result.swapped
    ? { client, operation, outcome: 'fail', result: null }
    : { client, operation, outcome, result };

test('list edits round-trip through JSON Lines, and EDN omits their keys', () => {
  const kinds = ['append', 'get', 'insertAt', 'deleteAt'] as const;
  fc.assert(
    fc.property(smallHistories('key-value', { kinds, lies: true }), (history) => {
      const given = history.map((record) => ({ ...record, replica: null }));
      expect(readHistory(historyAsJsonLines(given), null).history).toEqual(given);
      const edited = new Set(
        given.flatMap(({ operation }) => ('index' in operation ? [operation.key] : [])),
      );
      expect(representableIn('json', given)).toEqual(given);
      expect(representableIn('edn', given)).toEqual(
        given.filter(({ operation }) => !edited.has(operation.key)),
      );
    }),
  );
});

test('a multi-key read round-trips through JSON Lines', () => {
  const history = [put('c1', 'x', 1, [0, 10]), getAll('c2', { x: 1, y: null }, [20, 30])];
  expect(representableIn('json', history)).toEqual(history);
  expect(representableIn('edn', history)).toEqual(history.slice(0, 1));
  const given = history.map((record) => ({ ...record, replica: null }));
  expect(readHistory(historyAsJsonLines(given), null).history).toEqual(given);
});

describe.each(KINDS)('a history of a %s', (model, kinds) => {
  const histories = smallHistories(model, { kinds, lies: true, maxLength: 12 });

  test('round-trips through JSON Lines', () => {
    fc.assert(
      fc.property(histories, (history) => {
        const given = history.map((record) => ({ ...record, replica: null }));
        expect(readHistory(historyAsJsonLines(given), null).history).toEqual(given);
      }),
    );
  });

  test('round-trips through EDN with the same operations, order and verdict', () => {
    fc.assert(
      fc.property(histories, (history) => {
        const read = readHistory(historyAsEdn(history), model).history;
        const sorted = (records: readonly HistoryOperation[]) =>
          records.map((record) => JSON.stringify(plain(record))).sort();
        expect(sorted(read)).toEqual(sorted(history));
        const kept = history.map((record) =>
          plain(record).outcome === 'fail'
            ? { ...record, outcome: 'fail' as const, result: null }
            : record,
        );
        const mixed = hasTwoTouching(kept);
        if (!mixed)
          expect(judgeLinearizable(read, { model }).kind).toBe(
            judgeLinearizable(kept, { model }).kind,
          );
      }),
    );
  });
});

/**
 * Whether a client invokes an operation at the instant its previous one completes. Line order
 * cannot always express that.
 */
const hasTwoTouching = (history: readonly HistoryOperation[]): boolean =>
  history.some((later) =>
    history.some(
      (earlier) =>
        earlier !== later &&
        earlier.client === later.client &&
        earlier.completedAtMicros === later.invokedAtMicros,
    ),
  );

test('values keep their types', () => {
  const values = [
    '1',
    '1.0',
    'apple',
    ':blue',
    'true',
    'nil',
    '',
    'a "b"',
    '[1',
    '{',
    '0.5',
    '"1"',
  ];
  const history = values.map(
    (value, place): HistoryOperation => ({
      id: `c1#${place + 1}`,
      client: 'c1',
      operation: { kind: 'put', key: 'x y', value },
      invokedAtMicros: place * 10,
      completedAtMicros: place * 10 + 5,
      outcome: 'ok',
      result: { kind: 'done' },
    }),
  );
  const read = readHistory(historyAsEdn(history), null).history;
  expect(read.map(({ client }) => client)).toEqual(history.map(({ client }) => client));
  const written = read.map(({ operation }) => ('value' in operation ? operation.value : null));
  expect(new Set(written).size).toBe(values.length);
  expect(written.slice(0, 5)).toEqual(values.slice(0, 5));
  expect(new Set([...byKey(read).values()].map(inferModel))).toEqual(new Set(['key-value']));
});
