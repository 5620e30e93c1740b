import {
  type EventRecord,
  type FigureInput,
  type Figures,
  type GridDiagram,
  inNodeOrder,
  type Micros,
  ms,
  type NodeId,
  nodeHeading,
  type SeriesDiagram,
  sequenceDiagram,
} from '../../../kit/internal.ts';
import { formatMillis, formatOffset, formatReading, readClock } from '../algorithm/clock.ts';
import { clockNode } from '../algorithm/node.ts';
import type { Message, Sample } from '../algorithm/state.ts';
import { accuracyOf, type Parameters } from '../paper.ts';
import { type Reading, TrueClocks } from '../properties/true-clocks.ts';

const SAMPLE_MICROS = ms(10);
const MAX_SAMPLES = 280;

/** Samples every clock's error at regular times, and keeps the latest samples. */
class ErrorHistory {
  readonly #clocks = new TrueClocks();
  #samples: readonly (readonly [atMicros: Micros, readings: readonly Reading[]])[] = [];

  observe(record: EventRecord): void {
    this.#samples = this.#before(record.atMicros);
    this.#clocks.observe(record);
  }

  /** Returns the samples up to and including a time after the last observed event. */
  upTo(nowMicros: Micros) {
    return [...this.#before(nowMicros), [nowMicros, this.#clocks.readAll(nowMicros)] as const];
  }

  #before(endMicros: Micros) {
    const next = (this.#samples.at(-1)?.[0] ?? -SAMPLE_MICROS) / SAMPLE_MICROS + 1;
    const end = Math.ceil(endMicros / SAMPLE_MICROS);
    if (end <= next) return this.#samples;
    const first = Math.max(next, end - MAX_SAMPLES);
    const added = Array.from({ length: end - first }, (_, index) => {
      const atMicros = (first + index) * SAMPLE_MICROS;
      return [atMicros, this.#clocks.readAll(atMicros)] as const;
    });
    return [...this.#samples, ...added].slice(-MAX_SAMPLES);
  }
}

const createHistory = (): ErrorHistory => new ErrorHistory();

const errorChart = (input: FigureInput, boundMicros: Micros): SeriesDiagram => {
  const samples = input.observe(createHistory)?.upTo(input.nowMicros) ?? [];
  const startMicros = samples[0]?.[0] ?? 0;
  // A question's clocks can be minutes apart, which would not fit on the axis in milliseconds.
  const isFarApart = samples.some(([, readings]) =>
    readings.some(({ errorMicros }) => Math.abs(errorMicros) >= ms(10_000)),
  );
  const [unit, unitMicros] = isFarApart ? (['s', ms(1_000)] as const) : (['ms', ms(1)] as const);
  const pointsOf = (id: NodeId) =>
    samples.flatMap(([atMicros, readings]) =>
      readings
        .filter((each) => each.id === id)
        .map(
          ({ errorMicros }) =>
            [(atMicros - startMicros) / 1_000, Math.round(errorMicros / unitMicros) || 0] as const,
        ),
    );
  const series = inNodeOrder(input.nodes.map(({ id }) => id)).map((id) => ({
    label: `${unit} ${id}`,
    colour: { value: id },
    points: pointsOf(id),
  }));
  const errors = series.flatMap(({ points }) => points.map(([, error]) => error));
  const bound = boundMicros / unitMicros;
  return {
    kind: 'series',
    x: {
      label: startMicros === 0 ? 'true time (ms)' : `ms since ${formatMillis(startMicros)}`,
      maximum: Math.max(1_000, (input.nowMicros - startMicros) / 1_000),
    },
    y: {
      label: `${unit} ahead of true time`,
      minimum: Math.min(-bound, ...errors),
      maximum: Math.max(bound, ...errors),
    },
    series,
  };
};

const readingGrid = (input: FigureInput): GridDiagram => ({
  kind: 'grid',
  columns: input.nodes.map(({ id }) => nodeHeading(input, id)),
  rows: [
    {
      label: 'clock',
      cells: input.nodes.map(({ id, localMicros, state, status }) =>
        status === 'down'
          ? { text: 'down', style: 'dashed' }
          : {
              text: formatReading(
                readClock(clockNode.of(state).clock, localMicros),
                clockNode.of(state).givenReading,
              ),
              colour: { value: id },
            },
      ),
    },
  ],
});

const sampleColumns = (algorithm: Parameters['algorithm']) =>
  [
    ['t₁', 't1'],
    ...(algorithm === 'ntp' ? ([['t₂', 't2']] as const) : []),
    ['t₃', 't3'],
    ['t₄', 't4'],
    ['δ', 'delayMicros'],
    ['θ', 'offsetMicros'],
  ] as const satisfies readonly (readonly [string, keyof Sample])[];

const sampleGrid = (input: FigureInput, { algorithm }: Parameters): GridDiagram => ({
  kind: 'grid',
  columns: sampleColumns(algorithm).map(([label]) => ({ label })),
  rows: input.nodes
    .filter(({ status }) => status !== 'down')
    .flatMap(({ id, state }) =>
      clockNode.of(state).samples.map((sample) => ({
        label: `${id} reads ${sample.peer}`,
        node: id,
        cells: sampleColumns(algorithm).map(([, field]) =>
          field === 'offsetMicros'
            ? { text: formatOffset(sample[field]), style: 'tinted', colour: 'accent' }
            : {
                text: formatReading(
                  sample[field],
                  field === 'delayMicros' ? undefined : clockNode.of(state).givenReading,
                ),
                style: 'plain',
              },
        ),
      })),
    ),
});

/** Times of day are too wide to stand side by side. */
const transposed = ({ columns, rows }: GridDiagram): GridDiagram => ({
  kind: 'grid',
  columns: rows.map(({ label }) => ({ label })),
  rows: columns.map(({ label }, index) => ({
    label,
    cells: rows.flatMap(({ cells }) => cells.slice(index, index + 1)),
  })),
});

/** Each clock against true time, and the timestamps of the latest exchange. */
export const figures: Figures = (input) => {
  const [first] = input.nodes;
  if (first === undefined) return [];
  const {
    givenReading,
    self: { parameters },
  } = clockNode.of(first.state);
  const boundMicros = accuracyOf(parameters);
  const samples = sampleGrid(input, parameters);
  const normalCase = ['poll', 'time', ...(parameters.algorithm === 'berkeley' ? ['adjust'] : [])];
  return [
    {
      id: 'clock-errors',
      title: 'Clock errors',
      subtitle: `Accuracy bound D = ${formatMillis(boundMicros)}`,
      diagrams: [errorChart(input, boundMicros), readingGrid(input)],
    },
    {
      id: 'timestamps',
      title: 'Timestamps',
      subtitle: 'Network delay δ and offset θ',
      followsUser: true,
      isPreferred: parameters.algorithm === 'ntp' && input.nodes.length === 2,
      diagrams: [
        sequenceDiagram<Message>(input, {
          phases: { request: null, reply: null, set: 'adjust' },
          normalCase,
        }),
        ...(samples.rows.length > 0
          ? [givenReading === 'timeOfDay' ? transposed(samples) : samples]
          : []),
      ],
    },
  ];
};
