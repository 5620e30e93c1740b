// @vitest-environment happy-dom
import { afterEach, expect, it, vi } from 'vitest';
import { createStore } from 'zustand';
import { startFrameLoop } from './frame-loop.ts';

afterEach(() => vi.useRealTimers());

it('rests while nothing moves, and wakes at a change or an input', () => {
  vi.useFakeTimers();
  const store = createStore(() => false);
  const frame = vi.fn();
  const stop = startFrameLoop({ frame, isBusy: store.getState, stores: [store] });
  const framesPerSecondAfter = (millis) => {
    vi.advanceTimersByTime(millis);
    frame.mockClear();
    vi.advanceTimersByTime(1_000);
    return frame.mock.calls.length;
  };
  expect(framesPerSecondAfter(5_000)).toBeLessThan(3);
  window.dispatchEvent(new Event('keydown'));
  expect(framesPerSecondAfter(0)).toBeGreaterThan(55);
  expect(framesPerSecondAfter(5_000)).toBeLessThan(3);
  store.setState(true);
  expect(framesPerSecondAfter(0)).toBeGreaterThan(55);
  expect(framesPerSecondAfter(5_000)).toBeGreaterThan(55);
  stop();
  expect(framesPerSecondAfter(0)).toBe(0);
});

it('does not jump after one late frame, and keeps its pace on a slow device', () => {
  const request = vi.fn();
  vi.stubGlobal('requestAnimationFrame', request);
  const frame = vi.fn();
  const stop = startFrameLoop({ frame, isBusy: () => true, stores: [] });
  for (const millis of [0, 16, 516, 532, 612, 692, 772]) request.mock.lastCall[0](millis);
  stop();
  expect(frame.mock.calls.map(([millis]) => millis).slice(1)).toEqual([16, 40, 16, 40, 80, 80]);
});

it('reports the strain of late frames only during Play', () => {
  const request = vi.fn();
  vi.stubGlobal('requestAnimationFrame', request);
  const levels = [false, true].map((isPlaying) => {
    const frame = vi.fn();
    const stop = startFrameLoop({
      frame,
      isBusy: () => true,
      isPlaying: () => isPlaying,
      stores: [],
    });
    for (let index = 0; index < 40; index++) request.mock.lastCall[0](100 * index);
    stop();
    return frame.mock.lastCall[1].level;
  });
  expect(levels).toEqual(['none', 'slow']);
});
