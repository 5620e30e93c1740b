import { expect, it } from 'vitest';
import { nodeColour } from './epoch.ts';

it('gives each of a machine’s states its own colour', () => {
  const tones = [undefined, ...Array.from({ length: 11 }, (_, index) => index + 1)];
  expect(new Set(tones.map((tone) => nodeColour({ epoch: null, tone }))).size).toBe(12);
});
