/** One event of a Chromium trace; times in microseconds. */
export interface TraceEvent {
  readonly name: string;
  /** `X`: an event with a duration. */
  readonly ph: string;
  readonly ts: number;
  readonly dur?: number;
  /** The CPU time of its thread. */
  readonly tdur?: number;
  readonly pid: number;
  readonly tid: number;
  readonly args?: {
    readonly elementCount?: number;
    readonly data?: { readonly startTime?: number };
  };
}

/** The events that run script on the main thread. They can nest, and only the outermost count. */
const scriptEvents: ReadonlySet<string> = new Set([
  'FireAnimationFrame',
  'FunctionCall',
  'EvaluateScript',
  'EventDispatch',
  'TimerFire',
  'RunMicrotasks',
  'v8.callFunction',
]);

/** Returns the page's main thread, which is the one with the most animation frames. */
const mainThread = (events: readonly TraceEvent[]): string | null => {
  const frames = new Map<string, number>();
  for (const { name, pid, tid } of events) {
    if (name !== 'FireAnimationFrame') continue;
    const thread = `${pid}/${tid}`;
    frames.set(thread, (frames.get(thread) ?? 0) + 1);
  }
  const [busiest] = [...frames].sort(([, one], [, other]) => other - one);
  return busiest?.[0] ?? null;
};

/**
 * Returns the milliseconds of script in each frame of a trace. A frame is everything that the main
 * thread runs between two compositor commits, including timers and events. The first and last
 * frames are omitted because they may be incomplete.
 */
export const scriptPerFrame = (events: readonly TraceEvent[]): readonly number[] => {
  const thread = mainThread(events);
  const ordered = events
    .filter(({ pid, tid }) => `${pid}/${tid}` === thread)
    .sort((one, other) => one.ts - other.ts || (other.dur ?? 0) - (one.dur ?? 0));
  const frames: number[] = [];
  let endMicros = 0;
  let scriptMicros = 0;
  let hasBegun = false;
  for (const { name, ph, ts, dur = 0 } of ordered) {
    if (name === 'Commit') {
      if (hasBegun) frames.push(scriptMicros / 1_000);
      hasBegun = true;
      scriptMicros = 0;
    } else if (ph === 'X' && scriptEvents.has(name) && ts >= endMicros) {
      scriptMicros += dur;
      endMicros = ts + dur;
    }
  }
  return frames.slice(1);
};

/** Returns the CPU time of the main thread's longest task. */
export const longestTaskMillis = (events: readonly TraceEvent[]): number => {
  const thread = mainThread(events);
  const tasks = events.filter(
    ({ name, pid, tid }) => name === 'RunTask' && `${pid}/${tid}` === thread,
  );
  return Math.max(...tasks.map(({ tdur = 0 }) => tdur)) / 1_000;
};

/** The work of the browser's renderer. Unlike a time, it hardly depends on the machine. */
export interface RenderingCounts {
  readonly restyled: number;
  /** The layouts that a script had to wait for. */
  readonly forcedLayouts: number;
  readonly paints: number;
}

/** Counts the rendering work of the main thread in a trace. */
export const countRendering = (events: readonly TraceEvent[]): RenderingCounts => {
  const thread = mainThread(events);
  const own = events.filter(({ ph, pid, tid }) => ph === 'X' && `${pid}/${tid}` === thread);
  const named = (name: string): readonly TraceEvent[] => own.filter((each) => each.name === name);
  const scripts = own.filter(({ name }) => scriptEvents.has(name));
  const isForced = (layout: TraceEvent): boolean =>
    scripts.some(({ ts, dur = 0 }) => ts <= layout.ts && layout.ts < ts + dur);
  return {
    restyled: named('UpdateLayoutTree').reduce(
      (sum, { args }) => sum + (args?.elementCount ?? 0),
      0,
    ),
    forcedLayouts: named('Layout').filter(isForced).length,
    paints: named('Paint').length,
  };
};
