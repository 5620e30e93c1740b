import { clamp } from '../../../sim/data/arithmetic.ts';
import type { Micros } from '../../../sim/data/time.ts';

/** The range of virtual time that the diagram shows, in possibly fractional microseconds. */
export interface DiagramTimeWindow {
  readonly startMicros: number;
  readonly spanMicros: number;
}

/** The shortest span is 1 ms, and the longest is a little over an hour. */
export const MINIMUM_SPAN_MICROS = 1_000;
export const MAXIMUM_SPAN_MICROS = 4_000_000_000;

/** The playhead's position while following, as a fraction of the window's width. */
export const FOLLOW_PLAYHEAD_FRACTION = 0.86;
/** The playhead's position after stepping back past the window's left edge. */
const RETURN_SHARE = 0.3;
/** The margin before the start of the run, as a fraction of the width. */
const START_MARGIN = 0.03;

/** Converts a time to an x position in a window `width` pixels wide. */
export const microsToX = (window: DiagramTimeWindow, width: number, micros: number): number =>
  ((micros - window.startMicros) / window.spanMicros) * width;

/** Converts an x position in pixels to a time. */
export const xToMicros = (window: DiagramTimeWindow, width: number, x: number): number =>
  window.startMicros + (x / width) * window.spanMicros;

/** Pans a window by pixels; positive values show later times. */
export const panWindow = (
  window: DiagramTimeWindow,
  width: number,
  pixels: number,
): DiagramTimeWindow => ({
  startMicros: window.startMicros + (pixels / width) * window.spanMicros,
  spanMicros: window.spanMicros,
});

/** Multiplies a window's span by `factor`, fixing the time at fraction `share` of its width. */
export const zoomWindow = (
  window: DiagramTimeWindow,
  factor: number,
  share: number,
): DiagramTimeWindow => {
  const spanMicros = clamp(window.spanMicros * factor, MINIMUM_SPAN_MICROS, MAXIMUM_SPAN_MICROS);
  return {
    startMicros: window.startMicros + share * (window.spanMicros - spanMicros),
    spanMicros,
  };
};

/** Keeps a window within the run, with a margin of a tenth on either side. */
export const clampWindowToRun = (
  window: DiagramTimeWindow,
  untilMicros: Micros,
): DiagramTimeWindow => {
  const margin = window.spanMicros / 10;
  const latest = Math.max(-margin, untilMicros + margin - window.spanMicros);
  return { ...window, startMicros: clamp(window.startMicros, -margin, latest) };
};

/** Scrolls the window when the playhead passes `FOLLOW_PLAYHEAD_FRACTION` of its width or leaves by the left edge. */
export const followPlayhead = (window: DiagramTimeWindow, nowMicros: number): DiagramTimeWindow => {
  const { startMicros, spanMicros } = window;
  const share = (nowMicros - startMicros) / spanMicros;
  const earliest = -START_MARGIN * spanMicros;
  if (share > FOLLOW_PLAYHEAD_FRACTION) {
    return {
      spanMicros,
      startMicros: Math.max(earliest, nowMicros - FOLLOW_PLAYHEAD_FRACTION * spanMicros),
    };
  }
  if (share < 0) {
    return { spanMicros, startMicros: Math.max(earliest, nowMicros - RETURN_SHARE * spanMicros) };
  }
  return startMicros < earliest ? { spanMicros, startMicros: earliest } : window;
};

/**
 * Returns a window covering the simulated time. It grows in steps of an eighth to avoid rescaling every
 * frame.
 */
export const fitWindow = (knownUntilMicros: Micros): DiagramTimeWindow => {
  const needed = clamp(knownUntilMicros * 1.04, MINIMUM_SPAN_MICROS, MAXIMUM_SPAN_MICROS);
  let spanMicros = MINIMUM_SPAN_MICROS;
  while (spanMicros < needed) spanMicros *= 1.125;
  return { startMicros: -START_MARGIN * spanMicros, spanMicros };
};

/** Returns the span to show while following: eight real seconds of playback, clamped to 0.6–30 s. */
export const followSpanMicros = (speed: number): number =>
  clamp(speed * 8_000_000, 600_000, 30_000_000);

/** Returns a window on a span of time, with margins that leave room for the first action's flag. */
export const windowAround = ([from, to]: readonly [number, number]): DiagramTimeWindow => {
  const margin = (to - from) / 6;
  return { startMicros: from - margin, spanMicros: to - from + 2 * margin };
};
