import { expect, it } from 'vitest';
import { fitEpochLabel } from './node-metrics.ts';

it('names the epoch where it fits', () => {
  expect(fitEpochLabel('term', 3, 30, 16)).toEqual({ text: 'term 3' });
  expect(fitEpochLabel('term', 455, 46, 16)).toEqual({ text: 'term 455' });
});

it.each(['term', 'view', 'epoch', 'ballot', 'round'])('condenses “%s” in a small disc', (word) => {
  expect(fitEpochLabel(word, 2, 27, 13)).toEqual({ text: `${word} 2`, length: 40 });
});

it('keeps the initial where the word cannot fit', () => {
  expect(fitEpochLabel('term', 455, 30, 16).text).toBe('t455');
  expect(fitEpochLabel('ballot', 3, 22, 13).text).toBe('b3');
});

it('abbreviates a word that fits no disc', () => {
  expect(fitEpochLabel('configuration', 2, 38, 18).text).toBe('config 2');
  expect(fitEpochLabel('configuration', 2, 25, 13).text).toBe('conf 2');
  expect(fitEpochLabel('configuration', 2, 20, 13).text).toBe('#2');
});
