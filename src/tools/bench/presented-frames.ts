/* Counts what reaches the screen. Animation callbacks miss what the compositor moves alone, and count frames that change nothing. */
import type { TraceEvent } from './trace.ts';

/** A gap between two frames that is longer than this is a still. */
const STILL_MILLIS = 100;
/** A mark that goes less far from one frame to the next has not moved. */
const MIN_MOVE_PIXELS = 0.1;

/** The name of the performance mark that starts a measurement. */
export const START_MARK = 'measurement';

/** How one message's mark is placed from a time on. Without a transform, it is gone. */
export interface MessageMarkPlacement {
  readonly atMillis: number;
  readonly mark: number;
  readonly transform?: string;
  readonly animation?: {
    readonly keyframes: readonly { readonly offset: number; readonly transform: string }[];
    readonly startMillis: number;
    readonly durationMillis: number;
  };
}

/** What was presented in a period. */
export interface Presented {
  readonly framesPerSecond: number;
  /** The share of the time in which the picture stood still. */
  readonly stillShare: number;
  /** Any damage makes a frame, so this tells motion from an animation that only raises the count. */
  readonly movingFramesPerSecond: number;
}

/**
 * A script that logs each `MessageMarkPlacement` in `placements`, with times from the start mark. It is a string because compiled
 * functions need helpers that the page lacks.
 */
export const LOG_PLACEMENTS = `(() => {
  const [numbers, played] = [new WeakMap(), new WeakMap()];
  const log = (globalThis.placements = []);
  const note = (element) => {
    const isMessage = element.isConnected && element.matches?.('[data-message], [data-upcoming]');
    if (!isMessage && !numbers.has(element)) return;
    if (!numbers.has(element)) numbers.set(element, log.length);
    const { animation, keyframes, duration } = played.get(element) ?? {};
    log.push({
      atMillis: performance.now(),
      mark: numbers.get(element),
      ...(isMessage && { transform: element.style.transform }),
      ...(isMessage && animation?.startTime != null && {
        animation: { keyframes, startMillis: animation.startTime, durationMillis: duration },
      }),
    });
  };
  new MutationObserver((records) => {
    for (const { target, addedNodes, removedNodes } of records)
      for (const each of [target, ...addedNodes, ...removedNodes]) note(each);
  }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['style', 'data-message'] });
  const { animate } = Element.prototype;
  Element.prototype.animate = function (keyframes, options) {
    const animation = animate.call(this, keyframes, options);
    played.set(this, { animation, keyframes, duration: options.duration });
    queueMicrotask(() => note(this));
    return animation;
  };
})()`;

const pointOf = (transform = ''): readonly number[] | null =>
  /^translate\((.+)px, ?(.+)px\)$/.exec(transform)?.slice(1).map(Number) ?? null;

const pointAt = (
  { animation, transform }: MessageMarkPlacement,
  millis: number,
): readonly number[] | null => {
  if (animation === undefined) return pointOf(transform);
  const { durationMillis, keyframes, startMillis } = animation;
  const share = Math.max(0, Math.min(1, (millis - startMillis) / durationMillis));
  const [from, to = from] = keyframes.slice(
    keyframes.findLastIndex((each) => each.offset <= share),
  );
  const [first, last] = [pointOf(from?.transform), pointOf(to?.transform)];
  const part = from && to && from !== to ? (share - from.offset) / (to.offset - from.offset) : 0;
  return first && last && first.map((value, axis) => value + part * ((last[axis] ?? 0) - value));
};

/** Returns how many frames moved a mark. A change is in the frames that follow the activation of its commit. */
const countMovingFrames = (
  timesOf: (name: string) => readonly number[],
  frames: readonly number[],
  log: readonly MessageMarkPlacement[],
): number => {
  const after = (times: readonly number[], millis: number): number =>
    times.find((each) => each >= millis) ?? Number.POSITIVE_INFINITY;
  const [commits, activations] = [timesOf('Commit'), timesOf('ActivateLayerTree')];
  const waiting = log.map((each) => ({
    ...each,
    shownMillis: after(activations, after(commits, each.atMillis)),
  }));
  const placements = new Map<number, MessageMarkPlacement>();
  const points = new Map<number, readonly number[] | null>();
  return frames.filter((millis) => {
    for (; waiting[0] && waiting[0].shownMillis <= millis; waiting.shift())
      placements.set(waiting[0].mark, waiting[0]);
    const moved = [...placements.values()].filter((placement) => {
      const [before, point] = [points.get(placement.mark), pointAt(placement, millis)];
      const pixels = Math.hypot(
        ...(point ?? []).map((value, axis) => value - (before?.[axis] ?? 0)),
      );
      if (point === null || pixels >= MIN_MOVE_PIXELS) points.set(placement.mark, point);
      return pixels >= MIN_MOVE_PIXELS;
    });
    return moved.length > 0;
  }).length;
};

/** Returns what a traced page presented from its start mark on. */
export const countPresented = (
  events: readonly TraceEvent[],
  millis: number,
  log: readonly MessageMarkPlacement[] = [],
): Presented => {
  const mark = events.findLast(({ name }) => name === START_MARK);
  if (mark === undefined) throw new Error('The trace lacks the mark of its start.');
  const startMillis = mark.args?.data?.startTime ?? 0;
  const timesOf = (name: string): readonly number[] =>
    events
      .filter((each) => each.name === name && each.pid === mark.pid && each.ph !== 'e')
      .map(({ ts }) => startMillis + (ts - mark.ts) / 1_000)
      .sort((one, other) => one - other);
  const endMillis = startMillis + millis;
  const frames = timesOf('DrawFrame').filter((each) => each >= startMillis && each <= endMillis);
  const stills = [...frames, endMillis]
    .map((each, index) => each - (frames[index - 1] ?? startMillis))
    .filter((gap) => gap > STILL_MILLIS);
  return {
    framesPerSecond: (1_000 * frames.length) / millis,
    stillShare: stills.reduce((sum, gap) => sum + gap, 0) / millis,
    movingFramesPerSecond: (1_000 * countMovingFrames(timesOf, frames, log)) / millis,
  };
};
