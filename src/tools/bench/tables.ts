import { availableParallelism, cpus } from 'node:os';
import { distributionOf, type SampleStatistics } from '../../check/metrics/distribution.ts';
import { formatInteger } from '../../kit/presentation/words.ts';
import { markdownTable } from '../../scenario/table.ts';
import type { DiagramCost } from './diagram.ts';
import type { DrawingCost } from './drawing.ts';
import { type LoadSeries, transferredBytes } from './first-load.ts';
import type { HourPageCost } from './hour-page.ts';

/** Describes the benchmark machine: processor, cores and Node version. */
export const machineText = (): string =>
  `${cpus()[0]?.model.trim() ?? 'unknown processor'}, ${availableParallelism()} cores, Node ${process.versions.node}`;

const mebibytes = (bytes: number): string => `${(bytes / 1_048_576).toFixed(1)} MiB`;

const twoDigits = (count: number): string => count.toFixed(count < 10 ? 2 : 1);

/** Formats the cost of one virtual hour in the page, with all panels. */
const cpuText = (slowdown: number): string =>
  slowdown === 1 ? 'full speed' : `slowed ${slowdown} times`;

export const hourTable = ({ arrayBytes, heapBytes, times }: HourPageCost): string => {
  const memory = (bytes: number) => times.map((_, index) => (index === 0 ? mebibytes(bytes) : ''));
  return markdownTable(
    [
      'One hour, 5 nodes, a write every 100 ms',
      ...times.map(({ slowdown }) => `page, ${cpuText(slowdown)}`),
    ],
    [
      [
        'time to reach the end',
        ...times.map((each) => `${(each.arrivedInMilliseconds / 1_000).toFixed(1)} s`),
      ],
      ['heap', ...memory(heapBytes)],
      ['typed arrays', ...memory(arrayBytes)],
      ...(['p50', 'p95', 'max'] as const).map((name) => [
        `seek ${name}`,
        ...times.map(({ seek }) => `${twoDigits(seek[name])} ms`),
      ]),
    ],
  );
};

const milliseconds = ({ p50, p95, max }: SampleStatistics): readonly string[] =>
  [p50, p95, max].map((value) => `${twoDigits(value)} ms`);

/** Formats the cost of drawing, with each frame rate also as a fraction of the first at that CPU speed. */
export const drawingTable = (costs: readonly DrawingCost[]): string =>
  markdownTable(
    [
      'Drawing in headless Chromium',
      'CPU',
      'script per frame, p50',
      'p95',
      'max',
      'frames/s',
      'of 5 nodes',
    ],
    costs.map(({ name, script, slowdown, framesPerSecond }) => {
      const first = costs.find((each) => each.slowdown === slowdown)?.framesPerSecond ?? 0;
      return [
        name,
        cpuText(slowdown),
        ...milliseconds(script),
        framesPerSecond.toFixed(1),
        (framesPerSecond / first).toFixed(2),
      ];
    }),
  );

export const diagramTable = (costs: readonly DiagramCost[]): string =>
  markdownTable(
    ['Panning and zooming the diagram', 'script per frame, p50', 'p95', 'max', 'frames/s', 'late'],
    costs.map(({ messages, script, framesPerSecond, lateShare }) => [
      `${formatInteger(messages)} messages`,
      ...milliseconds(script),
      framesPerSecond.toFixed(1),
      `${(100 * lateShare).toFixed(1)} %`,
    ]),
  );

const medianOf = (values: readonly number[]): number => distributionOf(values)?.p50 ?? 0;

/** Formats the median cost of each first visit, and the range of its times. */
export const firstLoadTable = (series: readonly LoadSeries[]): string =>
  markdownTable(
    ['First visit', 'site', 'requests', 'transferred', 'time', 'fastest', 'slowest'],
    series.map(({ visit, site, loads }) => {
      const times = loads.map(({ millis }) => millis / 1_000);
      return [
        visit,
        site,
        String(medianOf(loads.map(({ requests }) => requests.length))),
        `${formatInteger(Math.round(medianOf(loads.map(transferredBytes)) / 1_024))} KiB`,
        ...[medianOf(times), Math.min(...times), Math.max(...times)].map(
          (time) => `${time.toFixed(2)} s`,
        ),
      ];
    }),
  );
