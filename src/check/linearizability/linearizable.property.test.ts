import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { judgeSequential } from '../consistency/sequential.ts';
import { type HistoryOperation, historyUntil, type KeyOperation } from '../history.ts';
import { relaxInTime } from '../minimal.ts';
import {
  isLinearizableByBruteForce,
  isSequentialByBruteForce,
  smallHistories,
} from '../testing/histories.ts';
import { searchLinearization } from './linear-search.ts';
import { judgeLinearizable } from './linearizable.ts';
import type { ModelName } from './models.ts';

const RUNS = { numRuns: 1500 };

const CASES: readonly (readonly [ModelName, string, readonly KeyOperation['kind'][]])[] = [
  ['register', 'puts and gets', ['put', 'get']],
  ['cas-register', 'with compare-and-swap', ['put', 'get', 'get', 'cas']],
  ['key-value', 'of every kind', ['put', 'get', 'get', 'cas', 'append', 'delete']],
  ['key-value', 'appends and gets', ['append', 'get']],
  ['key-value', 'edits of a list', ['append', 'get', 'get', 'insertAt', 'insertAt', 'deleteAt']],
  ['key-value', 'with additions', ['put', 'get', 'get', 'add', 'delete']],
  ['text', 'appends and gets', ['append', 'get']],
  ['text', 'of every kind', ['put', 'get', 'get', 'cas', 'append', 'delete']],
  ['append-list', 'appends and gets', ['append', 'get']],
  ['append-list', 'with deletes', ['append', 'append', 'get', 'get', 'delete']],
  ['counter', 'additions and gets', ['add', 'get']],
  ['set', 'insertions and gets', ['insert', 'get']],
  ['set', 'with deletes', ['insert', 'insert', 'get', 'get', 'delete']],
];

describe.each(CASES)('%s, %s: random small histories', (model, _, kinds) => {
  test('each criterion holds in some histories and is violated in others', () => {
    // The seed is fixed because a few random histories might not include a violation.
    const histories = fc.sample(smallHistories(model, { kinds, lies: true }), {
      ...RUNS,
      seed: 1,
    });
    for (const judge of [judgeLinearizable, judgeSequential]) {
      const seen = new Set(histories.map((history) => judge(history, { model }).kind));
      expect([...seen].sort()).toEqual(['holds', 'violated']);
    }
  });

  test('the linearizability verdict matches brute force', () => {
    fc.assert(
      fc.property(smallHistories(model, { kinds, lies: true }), (history) => {
        const { kind } = judgeLinearizable(history, { model });
        expect(kind).toBe(isLinearizableByBruteForce(history, model) ? 'holds' : 'violated');
      }),
      RUNS,
    );
  });

  test('it also matches with some operations held and the others relaxed', () => {
    fc.assert(
      fc.property(
        smallHistories(model, { kinds, lies: true, keys: ['x'] }),
        fc.nat(),
        (history, pattern) => {
          const relaxed = relaxInTime(
            history,
            ({ id }) => ((pattern >> Number(id.slice(3))) & 1) > 0,
          );
          const happened = relaxed.filter(({ outcome }) => outcome !== 'fail');
          expect(searchLinearization(happened, model, 1_000_000).kind).toBe(
            isLinearizableByBruteForce(happened, model) ? 'ordered' : 'impossible',
          );
        },
      ),
      RUNS,
    );
  });

  test('the sequential consistency verdict matches brute force', () => {
    fc.assert(
      fc.property(smallHistories(model, { kinds, lies: true }), (history) => {
        const { kind } = judgeSequential(history, { model });
        expect(kind).toBe(isSequentialByBruteForce(history, model) ? 'holds' : 'violated');
      }),
      RUNS,
    );
  });

  test('a history whose operations each took effect at one instant is linearizable', () => {
    fc.assert(
      fc.property(
        smallHistories(model, { kinds, lies: false, maxLength: 40, clients: 5 }),
        (history) => {
          expect(judgeLinearizable(history, { model }).kind).toBe('holds');
          expect(judgeSequential(history, { model }).kind).toBe('holds');
        },
      ),
      { numRuns: 300 },
    );
  });

  test('a counterexample is real and minimal, and has the right violation time', () => {
    fc.assert(
      fc.property(smallHistories(model, { kinds, lies: true, keys: ['x'] }), (history) => {
        const verdict = judgeLinearizable(history, { model });
        if (verdict.kind !== 'violated') return;
        const { operations, firstBrokenAtMicros } = verdict;
        const broken = historyUntil(history, firstBrokenAtMicros);
        const explains = (held: readonly string[]): boolean =>
          isLinearizableByBruteForce(
            relaxInTime(broken, ({ id }) => held.includes(id)),
            model,
          );
        // A failed operation never took effect, whether or not the counterexample names it.
        const held = operations.filter(
          (named) => broken.find(({ id }) => id === named)?.outcome !== 'fail',
        );
        expect(explains(operations)).toBe(false);
        for (const left of held) expect(explains(held.filter((id) => id !== left))).toBe(true);
        expect(
          isLinearizableByBruteForce(historyUntil(history, firstBrokenAtMicros - 1), model),
        ).toBe(true);
      }),
      { numRuns: 400 },
    );
  });

  test('linearization points lie within their operations and reproduce the responses', () => {
    fc.assert(
      fc.property(smallHistories(model, { kinds, lies: true }), (history) => {
        const verdict = judgeLinearizable(history, { model });
        if (verdict.kind !== 'holds') return;
        const at = new Map(verdict.effects.map(({ id, atMicros }) => [id, atMicros]));
        for (const { id, outcome, invokedAtMicros, completedAtMicros } of history) {
          const moment = at.get(id);
          if (outcome === 'fail') expect(moment).toBeUndefined();
          if (outcome === 'ok') expect(moment).toBeLessThanOrEqual(completedAtMicros ?? Infinity);
          if (moment !== undefined) expect(moment).toBeGreaterThanOrEqual(invokedAtMicros);
        }
        const inOrder = verdict.order.map((id, place) => {
          const record = history.find((candidate) => candidate.id === id);
          if (record === undefined) throw new Error(`${id} is not in the history`);
          return doneAt(record, place);
        });
        expect(verdict.order).toEqual(expect.arrayContaining([...idsOfAnswered(history)]));
        expect(isLinearizableByBruteForce(inOrder, model)).toBe(true);
      }),
      { numRuns: 400 },
    );
  });
});

/**
 * Returns the operation at a single instant. An unknown-outcome compare-and-swap in a witness
 * succeeded.
 */
const doneAt = (record: HistoryOperation, place: number): HistoryOperation => ({
  ...record,
  invokedAtMicros: place,
  completedAtMicros: place,
  outcome: 'ok',
  result:
    record.outcome === 'unknown' && record.operation.kind === 'cas'
      ? { kind: 'swapped', swapped: true }
      : record.result,
});

const idsOfAnswered = (history: readonly HistoryOperation[]): readonly string[] =>
  history.filter(({ outcome }) => outcome === 'ok').map(({ id }) => id);
