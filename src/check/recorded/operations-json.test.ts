import fc from 'fast-check';
import { describe, expect, it, test } from 'vitest';
import { atomicHistory } from '../bench.ts';
import { valuesOfJson } from './json.ts';
import { BadInput } from './located.ts';
import { readHistory } from './read-history.ts';

const problemIn = (text: string): string => problemOf(() => readHistory(text, null));

const problemOf = (read: () => unknown): string => {
  try {
    read();
  } catch (problem) {
    if (problem instanceof BadInput) return `${problem.line}: ${problem.message}`;
    throw problem;
  }
  throw new Error('the text was read');
};

const PUT = '"operation": {"kind": "put", "key": "x", "value": "1"}';
const TIMES = '"invokedAtMicros": 1, "completedAtMicros": 2';

test('a history round-trips through JSON', () => {
  const history = atomicHistory({ operations: 50, keys: 2, clients: 3, seed: 1 });
  const given = history.map((record) => ({ ...record, replica: null }));
  expect(readHistory(JSON.stringify(given, null, 2), null).history).toEqual(given);
  expect(readHistory(JSON.stringify({ history: given }), null).history).toEqual(given);
});

test('IDs, and the response of a pending operation, may be omitted', () => {
  const text = `[{"client": "c1", ${PUT}, "invokedAtMicros": 1, "outcome": "unknown"}]`;
  expect(readHistory(text, null).history).toEqual([
    {
      id: 'c1#1',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: '1' },
      invokedAtMicros: 1,
      completedAtMicros: null,
      outcome: 'unknown',
      result: null,
      replica: null,
    },
  ]);
});

it('names an operation by its number if others start on the same line', () => {
  const fine = `{"client": "c1", ${PUT}, ${TIMES}, "outcome": "ok"}`;
  const wrong = `{"client": "c1", ${PUT}, ${TIMES}, "outcome": "maybe"}`;
  const reason = 'outcome must be ok, fail or unknown, not maybe';
  expect(problemIn(`[${fine}, ${fine}, ${wrong}]`)).toBe(`1: operation 3: ${reason}`);
  expect(problemIn(`[${fine},\n${fine},\n${wrong}]`)).toBe(`3: ${reason}`);
  const event = (process: number, type: string) =>
    `{"process":${process},"type":"${type}","f":"read"}`;
  expect(problemIn(`[${event(0, 'invoke')}, ${event(1, 'invoke')}, ${event(0, 'invoke')}]`)).toBe(
    '1: entry 3: process p0 invokes an operation while the one from entry 1 is still pending',
  );
  expect(problemIn(`[${event(0, 'invoke')}, ${event(0, 'done')}]`)).toMatch(/^1: entry 2: .*:type/);
});

describe('invalid operations are rejected with their line', () => {
  test.each([
    [`[{${PUT}, ${TIMES}, "outcome": "ok"}]`, '1: client must be a string'],
    [
      `[{"client": "c1", ${PUT}, ${TIMES},\n"outcome": "maybe"}]`,
      '1: outcome must be ok, fail or unknown, not maybe',
    ],
    [
      `[{"client": "c1", ${PUT}, "invokedAtMicros": 1, "outcome": "ok"}]`,
      '1: an operation that is ok needs completedAtMicros',
    ],
    [
      `[{"client": "c1", ${PUT}, "invokedAtMicros": 3, "completedAtMicros": 2, "outcome": "ok"}]`,
      '1: completedAtMicros is earlier than invokedAtMicros',
    ],
    [
      `[{"client": "c1", ${TIMES}, "outcome": "ok",\n "operation": {"kind": "swap", "key": "x"}}]`,
      '1: kind must be put, get, cas, append, insertAt, deleteAt, add, insert, delete or getAll, not swap',
    ],
    [
      `[{"id": "a", "client": "c1", ${PUT}, ${TIMES}, "outcome": "ok"},\n{"id": "a", "client": "c1", ${PUT}, ${TIMES}, "outcome": "ok"}]`,
      '2: the id a is used twice',
    ],
  ])('%j', (text, problem) => {
    expect(problemIn(text)).toBe(problem);
  });
});

describe('invalid JSON is rejected with its line', () => {
  test.each([
    ['[1,\n2', '2: expected a comma or ], found the end'],
    ['[tru]', '1: expected a value, found tru'],
    ['"\\q"', '1: expected a valid escape sequence, found "\\q"'],
    ['{"a" 1}', '1: expected a colon, found 1'],
    ['['.repeat(10_000), '1: brackets are nested too deeply'],
  ])('%j', (text, problem) => {
    expect(problemOf(() => [...valuesOfJson(text)])).toBe(problem);
  });
});

test('reads as one value exactly what JSON.parse accepts', () => {
  const pieces = fc.constantFrom(...'{}[],:" \n-0', '1', '1.5', '"a"', 'null', 'true', '\\', 'e1');
  fc.assert(
    fc.property(
      fc.oneof(
        fc.array(pieces, { maxLength: 12 }).map((parts) => parts.join('')),
        fc.json(),
      ),
      (text) => {
        let isJson = true;
        try {
          JSON.parse(text);
        } catch {
          isJson = false;
        }
        let count = 0;
        try {
          count = [...valuesOfJson(text)].length;
        } catch (error) {
          expect(error).toBeInstanceOf(BadInput);
        }
        expect(count === 1).toBe(isJson);
      },
    ),
    { numRuns: 3000 },
  );
});
