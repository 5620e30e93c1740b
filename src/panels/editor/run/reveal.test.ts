import { expect, it } from 'vitest';
import { scrollDistance } from './reveal.ts';

const VISIBLE = { top: 100, bottom: 300 };
const distanceTo = (...extents: [number, number][]): number =>
  scrollDistance(
    extents.map(([top, bottom]) => ({ top, bottom })),
    VISIBLE,
  );

it('does not scroll while the marks are in view', () => {
  expect(distanceTo()).toBe(0);
  expect(distanceTo([100, 120], [280, 300])).toBe(0);
});

it('does not leave the first mark for one that cannot be shown with it', () => {
  expect(distanceTo([100, 120], [900, 920])).toBe(0);
});

it('centres the marks that fit together', () => {
  expect(distanceTo([500, 520], [0, 20], [580, 600])).toBe(350);
});

it('shows the beginning of a mark that is taller than the editor', () => {
  expect(distanceTo([500, 2_000])).toBe(400);
});

it('never scrolls twice for the same marks', () => {
  for (let top = 0; top < 600; top += 97)
    for (let height = 20; height < 400; height += 53)
      for (let other = 0; other < 600; other += 71) {
        const extents = [
          { top, bottom: top + height },
          { top: other, bottom: other + 40 },
        ];
        const distance = scrollDistance(extents, VISIBLE);
        const after = { top: VISIBLE.top + distance, bottom: VISIBLE.bottom + distance };
        expect(scrollDistance(extents, after)).toBe(0);
        expect(after.top).toBeLessThanOrEqual(top);
      }
});
