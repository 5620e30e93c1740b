/**
 * How far a device falls behind its display during Play. Messages move by CSS transforms, which need no repaint. The
 * details (timeout rings, the clock and the slider) do need one, so a device that drops frames draws them less often,
 * and all in the same frame.
 */
export interface FrameLag {
  /** The display's refresh period, estimated from the shortest frame so far. */
  readonly periodMillis: number;
  /** The moving average of a frame's length, in refresh periods. */
  readonly average: number;
  /** A `strained` device skips details, and a `slow` one also changes figures without animation. */
  readonly level: 'none' | 'strained' | 'slow';
  /** The number of consecutive frames, including this one, that have not redrawn the details. */
  readonly skipped: number;
}

/**
 * The range of refresh periods that are assumed. Power saving halves the rate of some displays, which does not make
 * their devices slow.
 */
const PERIOD_MILLIS = { shortest: 1_000 / 60, longest: 1_000 / 30 } as const;
/**
 * The average frame lengths, in refresh periods, at which the level changes. Skipping work shortens the frames, so a
 * level returns to `none` only when hardly any frame is dropped.
 */
const AVERAGES = { none: 1.05, strained: 1.33, slow: 2.4 } as const;
/**
 * The weight of each frame in the moving average. With this weight and the cap `MAX_PERIODS`, three frames of any
 * length do not change the level.
 */
const WEIGHT = 0.04;
const MAX_PERIODS = 3.8;
/**
 * A strained device redraws the details once in this many frames. The interval is counted in frames, since on the
 * slowest devices every frame is longer than a useful time interval.
 */
const FRAMES_PER_DETAIL = 3;

/** The strain before the first frame. */
export const NO_FRAME_LAG: FrameLag = {
  periodMillis: PERIOD_MILLIS.longest,
  average: 1,
  level: 'none',
  skipped: 0,
};

const levelAt = (average: number, before: FrameLag['level']): FrameLag['level'] => {
  if (average < AVERAGES.none) return 'none';
  if (average > AVERAGES.slow) return 'slow';
  return before === 'none' && average > AVERAGES.strained ? 'strained' : before;
};

/**
 * Returns the strain after a frame. Outside Play, no details are skipped and the average is not updated, because a long
 * frame there says nothing about the cost of drawing.
 */
export const nextFrameLag = (
  before: FrameLag,
  elapsedMillis: number,
  isPlaying: boolean,
): FrameLag => {
  const periodMillis = Math.max(
    PERIOD_MILLIS.shortest,
    Math.min(before.periodMillis, elapsedMillis),
  );
  if (!isPlaying) return { ...before, periodMillis, skipped: 0 };
  const periods = Math.max(1, Math.min(elapsedMillis / periodMillis, MAX_PERIODS));
  const average = before.average + WEIGHT * (periods - before.average);
  const level = levelAt(average, before.level);
  const skipped = level === 'none' ? 0 : (before.skipped + 1) % FRAMES_PER_DETAIL;
  return { periodMillis, average, level, skipped };
};
