import { describe, expect, it } from 'vitest';
import type { FactorLevel } from '../../sim/protocol/sweep.ts';
import { formatLevels, parseLevels } from './levels.ts';

const latencies: readonly FactorLevel[] = [1, 10].map((millis) => ({
  label: `${millis} ms`,
  value: millis,
  set: { 'network.latencyMicros': [millis * 1_000, millis * 1_000] },
}));

const ranges: readonly FactorLevel[] = [155, 200].map((maximum) => ({
  label: `150 to ${maximum} ms`,
  value: maximum - 150,
  set: { least: 150_000, most: maximum * 1_000 },
}));

const words: readonly FactorLevel[] = ['push', 'pull'].map((label) => ({
  label,
  set: { way: label },
}));

describe('typed levels', () => {
  it('select known levels in the order typed', () => {
    expect(parseLevels('10 ms, 1', latencies)).toEqual(latencies.toReversed());
    expect(parseLevels(formatLevels(words), words)).toEqual(words);
  });

  it('can be new if they can be interpolated from known ones', () => {
    expect(parseLevels('2.5', latencies)).toEqual([
      { label: '2.5 ms', value: 2.5, set: { 'network.latencyMicros': [2_500, 2_500] } },
    ]);
    expect(parseLevels('150 to 160 ms', ranges)).toEqual([
      { label: '150 to 160 ms', value: 10, set: { least: 150_000, most: 160_000 } },
    ]);
  });

  it.each([
    ['', latencies, /at least one/],
    ['soon', latencies, /^"soon" is not a valid value/],
    ['100 to 160 ms', ranges, /not a valid value/],
    ['both', words, /Examples: push, pull/],
  ])('are rejected if they cannot be interpreted: %j', (text, known, sentence) => {
    expect(parseLevels(text, known)).toMatch(sentence);
  });
});
