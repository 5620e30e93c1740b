import { expect, it } from 'vitest';
import { formatEpoch } from './node-metrics.ts';

it('names the epoch on a disc with room for the word', () => {
  expect(formatEpoch('term', 3, 30, 16)).toBe('term 3');
  expect(formatEpoch('term', 455, 46, 16)).toBe('term 455');
});

it('shows only the number if the label would overlap the ring', () => {
  expect(formatEpoch('term', 455, 30, 16)).toBe('455');
  expect(formatEpoch('term', 3, 20, 12)).toBe('3');
  expect(formatEpoch('ballot', 12, 30, 16)).toBe('12');
  expect(formatEpoch('epoch', 1, 33, 16)).toBe('1');
  expect(formatEpoch('term', 3, 10, 16)).toBe('3');
});

it('abbreviates a word that fits no disc', () => {
  expect(formatEpoch('configuration', 2, 38, 18)).toBe('config 2');
  expect(formatEpoch('configuration', 2, 30, 16)).toBe('conf 2');
});
