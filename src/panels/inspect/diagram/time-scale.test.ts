import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  clampWindowToRun,
  FOLLOW_PLAYHEAD_FRACTION,
  fitWindow,
  followPlayhead,
  followSpanMicros,
  MINIMUM_SPAN_MICROS,
  microsToX,
  panWindow,
  xToMicros,
  zoomWindow,
} from './time-scale.ts';

const windows = fc.record({
  startMicros: fc.double({ min: -1e9, max: 4e9, noNaN: true }),
  spanMicros: fc.double({ min: MINIMUM_SPAN_MICROS, max: 4e9, noNaN: true }),
});

describe('the time scale', () => {
  it('converts between time and position', () => {
    fc.assert(
      fc.property(windows, fc.double({ min: -2000, max: 4000, noNaN: true }), (window, x) => {
        expect(microsToX(window, 900, xToMicros(window, 900, x))).toBeCloseTo(x, 3);
      }),
    );
  });

  it('zooms around the pointer: the moment under it stays under it', () => {
    fc.assert(
      fc.property(
        windows,
        fc.double({ min: 0.2, max: 5, noNaN: true }),
        fc.double({ min: 0, max: 1, noNaN: true }),
        (window, factor, share) => {
          const moment = window.startMicros + share * window.spanMicros;
          const after = zoomWindow(window, factor, share);
          expect(microsToX(after, 1, moment)).toBeCloseTo(share, 6);
        },
      ),
    );
  });

  it('never zooms in beyond a millisecond', () => {
    expect(zoomWindow({ startMicros: 0, spanMicros: 2_000 }, 0.01, 0.5).spanMicros).toBe(1_000);
  });

  it('pans by pixels', () => {
    const moved = panWindow({ startMicros: 0, spanMicros: 1_000_000 }, 1_000, 250);
    expect(moved).toEqual({ startMicros: 250_000, spanMicros: 1_000_000 });
  });

  it('cannot be panned away from the run', () => {
    const lost = { startMicros: 9e9, spanMicros: 1_000_000 };
    expect(clampWindowToRun(lost, 10_000_000).startMicros).toBe(9_100_000);
    expect(clampWindowToRun({ ...lost, startMicros: -9e9 }, 10_000_000).startMicros).toBe(-100_000);
  });
});

describe('the following window', () => {
  const window = { startMicros: 1_000_000, spanMicros: 600_000 };

  it('stays still while the playhead is well within it', () => {
    expect(followPlayhead(window, 1_000_000)).toBe(window);
    expect(followPlayhead(window, 1_500_000)).toBe(window);
  });

  it('scrolls when the playhead nears its right edge', () => {
    const moved = followPlayhead(window, 5_000_000);
    expect(microsToX(moved, 1, 5_000_000)).toBeCloseTo(FOLLOW_PLAYHEAD_FRACTION, 9);
    expect(followPlayhead(moved, 5_000_000)).toBe(moved);
  });

  it('jumps to a playhead that has moved back past its left edge', () => {
    const share = microsToX(followPlayhead(window, 900_000), 1, 900_000);
    expect(share).toBeGreaterThan(0.1);
    expect(share).toBeLessThan(0.5);
    expect(followPlayhead(window, 0).startMicros).toBeCloseTo(-18_000, 6);
  });

  it('shows more time at higher speed, within reason', () => {
    expect(followSpanMicros(0.001)).toBe(600_000);
    expect(followSpanMicros(0.5)).toBe(4_000_000);
    expect(followSpanMicros(10)).toBe(30_000_000);
  });
});

describe('the fitting window', () => {
  it('contains the whole known run, with a margin at both ends', () => {
    const window = fitWindow(2_000_000);
    expect(microsToX(window, 1, 0)).toBeGreaterThan(0);
    expect(microsToX(window, 1, 2_000_000)).toBeLessThan(1);
  });

  it('has a span even when nothing is known', () => {
    expect(fitWindow(0).spanMicros).toBe(MINIMUM_SPAN_MICROS);
  });

  it('changes its scale rarely as the run goes on', () => {
    const spans = new Set<number>();
    for (let known = 1_000_000; known < 2_000_000; known += 1_000)
      spans.add(fitWindow(known).spanMicros);
    expect(spans.size).toBeLessThan(9);
  });
});
