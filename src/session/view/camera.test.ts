import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type Camera,
  clampCamera,
  DEFAULT_CAMERA,
  MAX_CAMERA_ZOOM,
  panCamera,
  screenToStage,
  stageToScreen,
  zoomCamera,
} from './camera.ts';

const share = fc.record({
  x: fc.double({ min: 0, max: 1, noNaN: true }),
  y: fc.double({ min: 0, max: 1, noNaN: true }),
});
const camera = fc
  .record({
    scale: fc.double({ min: 1, max: MAX_CAMERA_ZOOM, noNaN: true }),
    x: fc.double({ min: 0, max: 1, noNaN: true }),
    y: fc.double({ min: 0, max: 1, noNaN: true }),
  })
  .map(clampCamera);
const factor = fc.double({ min: 0.1, max: 10, noNaN: true });

describe('the camera', () => {
  it('initially shows the whole stage', () => {
    expect(stageToScreen(DEFAULT_CAMERA, { x: 0.2, y: 0.9 })).toEqual({ x: 0.2, y: 0.9 });
  });

  it('converts between screen and stage coordinates in both directions', () => {
    fc.assert(
      fc.property(camera, share, (seenBy, place) => {
        const back = screenToStage(seenBy, stageToScreen(seenBy, place));
        expect(back.x).toBeCloseTo(place.x, 9);
        expect(back.y).toBeCloseTo(place.y, 9);
      }),
    );
  });

  it('zooms in about the pointer: what is under it stays under it', () => {
    const about = { x: 0.3, y: 0.7 };
    const before = screenToStage(DEFAULT_CAMERA, about);
    const after = screenToStage(zoomCamera(DEFAULT_CAMERA, 2.5, about), about);
    expect(after.x).toBeCloseTo(before.x, 9);
    expect(after.y).toBeCloseTo(before.y, 9);
  });

  it('moves the pinched point with the fingers', () => {
    const middle: Camera = { scale: 3, x: 0.5, y: 0.5 };
    const held = screenToStage(middle, { x: 0.4, y: 0.4 });
    const after = zoomCamera(middle, 1.2, { x: 0.4, y: 0.4 }, { x: 0.55, y: 0.45 });
    expect(stageToScreen(after, held).x).toBeCloseTo(0.55, 9);
    expect(stageToScreen(after, held).y).toBeCloseTo(0.45, 9);
  });

  it('pans with the pointer', () => {
    const before: Camera = { scale: 2, x: 0.5, y: 0.5 };
    expect(panCamera(before, { x: 0.1, y: -0.1 })).toEqual({ scale: 2, x: 0.45, y: 0.55 });
  });

  it('returns to the whole stage when zoomed out far enough from any position', () => {
    fc.assert(
      fc.property(camera, share, (start, about) => {
        expect(zoomCamera(start, 0.05, about)).toEqual(DEFAULT_CAMERA);
      }),
    );
  });

  it('always keeps part of the stage in the middle of the screen', () => {
    fc.assert(
      fc.property(camera, factor, share, share, (start, times, about, by) => {
        const next = panCamera(zoomCamera(start, times, about), by);
        expect(next.scale).toBeGreaterThanOrEqual(1);
        expect(next.scale).toBeLessThanOrEqual(MAX_CAMERA_ZOOM);
        for (const place of [next.x, next.y]) {
          expect(place).toBeGreaterThanOrEqual(0);
          expect(place).toBeLessThanOrEqual(1);
        }
      }),
    );
  });
});
