import { type Distribution, distributionOf } from '../../check/metrics/distribution.ts';
import type { Protocol } from '../../sim/protocol.ts';
import { draw, randomBelow, streamKey } from '../../sim/random.ts';
import { Run } from '../../sim/run.ts';
import { seconds } from '../../sim/time.ts';
import { type BenchLoad, benchScenario } from './scenario.ts';

const HISTORY_EVENTS = 100_000;

/** Returns a run that has simulated 100,000 events. */
const longRun = (protocol: Protocol, nodes: number, load: BenchLoad): Run => {
  const run = Run.start(protocol, benchScenario(nodes, load, 3_600));
  while (run.eventCount < HISTORY_EVENTS && run.stepForward() !== null);
  return run;
};

/** Milliseconds to seek to a random moment among 100,000 events. */
export interface SeekTimes {
  readonly nodes: number;
  readonly load: BenchLoad;
  readonly p50: number;
  readonly p95: number;
  readonly max: number;
}

const SEEKS = 300;

/** Seeks to random moments of long runs. */
export const measureSeek = (protocol: Protocol): readonly SeekTimes[] =>
  ([5, 25, 51] as const).map((nodes) => {
    const load = 'writes';
    const run = longRun(protocol, nodes, load);
    const key = streamKey(1, 'seek');
    const times: number[] = [];
    for (let count = 0; count < SEEKS; count++) {
      const goal = randomBelow(draw(key, count), HISTORY_EVENTS);
      const start = performance.now();
      run.seekToEvent(goal);
      times.push(performance.now() - start);
    }
    const { p50, p95, max } = distributionOf(times) ?? { p50: 0, p95: 0, max: 0 };
    return { nodes, load, p50, p95, max };
  });

/** The memory used by a run's history. */
export interface HistorySize {
  readonly nodes: number;
  readonly load: BenchLoad;
  readonly bytesPerEvent: number;
}

const usedBytes = (collectGarbage: () => void): number => {
  collectGarbage();
  collectGarbage();
  return process.memoryUsage().heapUsed;
};

/** Measures the heap retained by records, checkpoints, operations and monitors. */
export const measureHistory = (
  protocol: Protocol,
  collectGarbage: () => void,
): readonly HistorySize[] =>
  ([5, 51] as const).flatMap((nodes) =>
    (['idle', 'writes'] as const).map((load) => {
      // Warm up first, so that compiled code and object shapes are not counted.
      longRun(protocol, nodes, load);
      const before = usedBytes(collectGarbage);
      const run = longRun(protocol, nodes, load);
      const after = usedBytes(collectGarbage);
      return { nodes, load, bytesPerEvent: (after - before) / run.eventCount };
    }),
  );

/** One virtual hour of five servers with a write every 100 ms. */
export interface LongRunCost {
  readonly events: number;
  readonly messages: number;
  readonly simulatedInMilliseconds: number;
  /** The heap retained by the run, excluding anything that the page derives from it. */
  readonly heapBytes: number;
  /** Typed arrays, which lie outside the heap. */
  readonly arrayBytes: number;
  /** The time to seek to a random moment of the hour, in milliseconds. */
  readonly seek: Distribution;
}

const HOUR_MICROS = seconds(3_600);

/** Simulates the hour once, then seeks to random moments in it. */
export const measureLongRun = (protocol: Protocol, collectGarbage: () => void): LongRunCost => {
  collectGarbage();
  const before = process.memoryUsage();
  const begun = performance.now();
  const run = Run.start(protocol, benchScenario(5, 'writes', 3_600));
  run.advanceTo(HOUR_MICROS);
  const simulatedInMilliseconds = performance.now() - begun;
  collectGarbage();
  collectGarbage();
  const after = process.memoryUsage();
  const key = streamKey(2, 'seek');
  const times: number[] = [];
  for (let count = 0; count < SEEKS; count++) {
    const goal = randomBelow(draw(key, count), HOUR_MICROS);
    const start = performance.now();
    run.seekTo(goal);
    times.push(performance.now() - start);
  }
  const seek = distributionOf(times);
  if (seek === null) throw new Error('Nothing was sought.');
  let messages = 0;
  for (const { sent } of run.records) messages += sent.length;
  return {
    events: run.records.length,
    messages,
    simulatedInMilliseconds,
    heapBytes: after.heapUsed - before.heapUsed,
    arrayBytes: after.arrayBuffers - before.arrayBuffers,
    seek,
  };
};
