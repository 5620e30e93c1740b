import { expect, it } from 'vitest';
import { snapPointAfterKey, snapPointAtFraction, snapPointWidthsOf } from './band-layout.ts';

const cell = (firstIndex: number, count: number) => ({
  firstIndex,
  label: 'Blocked',
  detail: '',
  snapPoints: Array(count).fill({ phase: 'YES' }),
});
const BAND = [cell(0, 10), cell(10, 1), cell(11, 10)];

it.each([
  [15, 'ArrowLeft', false, 10],
  [15, 'ArrowLeft', true, 14],
  [3, 'ArrowRight', false, 10],
  [3, 'ArrowLeft', false, 0],
  [20, 'ArrowRight', true, 20],
  [3, 'End', false, 20],
  [3, 'k', false, null],
])('moves from notch %i with %s (Shift: %s) to %s', (index, key, shiftKey, expected) => {
  expect(snapPointAfterKey(BAND, index, { key, shiftKey })).toBe(expected);
});

it.each([true, false])('makes a window of one notch easy to hit (wide: %s)', (isWide) => {
  const widths = snapPointWidthsOf(BAND, isWide);
  expect([-1, 0.42, 0.58, 2].map((share) => snapPointAtFraction(widths, share))).toEqual([
    0, 10, 10, 20,
  ]);
});
