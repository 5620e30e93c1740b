import { expect, it } from 'vitest';
import { formatDecidingStep } from './deciding-formulas.ts';

it.each([
  [
    ['n ≥ m', '2 ≥ 2', 'true'],
    ['n > m', '2 > 2', 'false'],
    '2 ≥ 2 is true; the paper’s 2 > 2 is false.',
  ],
  [['promised', '1', '1'], ['n', '2', '2'], 'promised is 1; the paper’s n is 2.'],
  [
    ['true', 'true', 'true'],
    ['a new entry conflicts', 'false', 'false'],
    'the result is true; the paper’s “a new entry conflicts” is false.',
  ],
  [
    ['ABORT(T)', 'ABORT(T)', 'abort'],
    ['wait', 'wait', 'wait'],
    'the result is abort; the paper’s result is wait.',
  ],
] as const)(
  'words %j against %j',
  ([formula, withValues, result], [original, originalWithValues, originalResult], text) => {
    const own = { blank: 'guard', values: '', formula, withValues, result };
    expect(formatDecidingStep({ ...own, original, originalWithValues, originalResult })).toBe(text);
  },
);
