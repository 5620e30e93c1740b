import { expect, it } from 'vitest';
import { formatResultPredicate } from './report.ts';

const HELD = { running: ['n1'], down: [] };

it.each([
  [{ effect: 'lost' }, 'is lost'],
  [{ effect: 'lost', holders: HELD }, 'will be lost'],
  [{ effect: 'discarded' }, 'is discarded'],
  [{ effect: 'discarded', holders: HELD }, 'will be discarded'],
  [{ effect: 'discarded', holders: HELD, reply: 'refused' }, 'will be discarded'],
  [{ effect: 'lost', holders: HELD, keepsCopies: true, label: 'Reversed' }, 'is reversed'],
  [{ effect: 'inconsistent', isStale: true }, 'is stale'],
])('gives the result %j exactly one verb', (fields, predicate) => {
  const result = { reply: 'ok', label: '', value: null, holders: null, missing: [], ...fields };
  expect(formatResultPredicate({ result })).toBe(predicate);
});
