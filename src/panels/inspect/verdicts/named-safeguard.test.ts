import { expect, it } from 'vitest';
import { protectingRuleToShow } from './named-safeguard.ts';

const all = [
  { rule: 'older', nextActionMicros: 20 },
  { rule: 'newer', nextActionMicros: 40 },
];

it.each([
  [10, 'older'],
  [30, 'newer'],
  [50, undefined],
])('beside a violation at %i µs, names the finding %s', (micros, rule) => {
  expect(
    protectingRuleToShow({ all }, [{ verdict: { status: 'broken', at: { micros } } }])?.rule,
  ).toBe(rule);
});
