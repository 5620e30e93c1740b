import { describe, expect, it } from 'vitest';
import { pinchOf, wheelZoomFactor } from './zooming.ts';

const wheel = (deltaY: number, more: { deltaMode?: number; ctrlKey?: boolean } = {}) =>
  wheelZoomFactor({ deltaY, deltaMode: 0, ctrlKey: false, ...more });

describe('the wheel', () => {
  it('zooms in when scrolled up and out when scrolled down', () => {
    expect(wheel(-60)).toBeGreaterThan(1);
    expect(wheel(60)).toBeLessThan(1);
  });

  it('returns to the same zoom when scrolled back', () => {
    expect(wheel(-60) * wheel(60)).toBeCloseTo(1);
  });

  it('limits the zoom from a single notch, however coarse', () => {
    expect(wheel(-5_000)).toBeLessThan(1.5);
    expect(wheel(-3, { deltaMode: 2 })).toBe(wheel(-5_000));
  });

  it('weights pinch deltas more than wheel deltas, and lines more than pixels', () => {
    expect(wheel(-10, { ctrlKey: true })).toBeGreaterThan(wheel(-10));
    expect(wheel(-3, { deltaMode: 1 })).toBeGreaterThan(wheel(-3));
  });
});

describe('two fingers', () => {
  it('keep their midpoint fixed, and zoom by their distance', () => {
    expect(pinchOf({ x: 0, y: 0 }, { x: 60, y: 80 })).toEqual({
      middle: { x: 30, y: 40 },
      span: 100,
    });
  });

  it('have a minimum distance, which prevents infinite zoom', () => {
    expect(pinchOf({ x: 5, y: 5 }, { x: 5, y: 5 }).span).toBeGreaterThan(0);
  });
});
