import * as Plot from '@observablehq/plot';
import type { PointResult, SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import type { RunMeasure } from '../../../compare/sweeps/trial.ts';
import { textWidth } from '../../../figures/text.ts';
import type { DrawingForm, Factor, PublishedFigure } from '../../../sim/protocol/sweep.ts';
import { epochColour } from '../../../ui/epoch.ts';
import {
  axisFactorIndexOf,
  axisTitle,
  chartSeriesOf,
  type TrialDot,
  trialAtQuantile,
  trialDotsOf,
  valueText,
} from './chart-data.ts';

/** The result, measure and chart type to draw. */
export interface ChartSpec {
  readonly result: SweepResult;
  /** The index of the measure. */
  readonly measure: number;
  readonly form: DrawingForm;
  readonly isLogarithmic: boolean;
}

/** A chart. `value` is the dot near the pointer, if any. */
export type SweepChartElement = SVGSVGElement & {
  readonly value?: (TrialDot & { readonly text: string }) | null;
};

/** A dot with its position on the chart's scales. */
interface PlacedDot extends TrialDot {
  readonly x: number | string;
  readonly y: number | string;
  readonly text: string;
}

interface Entry {
  readonly text: string;
  readonly symbol: Plot.SymbolType;
  readonly colour: string;
  readonly opacity?: number;
  readonly isHollow?: boolean;
}

/** The parts that a chart type adds to the common frame. */
interface Parts {
  readonly marks: readonly Plot.Markish[];
  readonly dots: readonly PlacedDot[];
  readonly key: readonly Entry[];
  readonly scales: Pick<Plot.PlotOptions, 'x' | 'y' | 'marginLeft'>;
  /** In pixels; null for the default height. */
  readonly height: number | null;
}

const symbols: readonly Plot.SymbolType[] = [
  'circle',
  'square',
  'triangle',
  'diamond',
  'star',
  'wye',
  'cross',
];

const ink = 'var(--ink)';
const TEXT_PIXELS = 14;
const LINE_HEIGHT = 22;

const lookOf = (place: number, count: number) => ({
  colour: count === 1 ? 'var(--accent)' : epochColour(place + 1),
  symbol: symbols[place % symbols.length] ?? 'circle',
});

const publishedEntry: Entry = {
  text: 'reference value, with its tolerance',
  symbol: 'diamond',
  colour: ink,
  isHollow: true,
};

const publishedAt = (
  { sweep }: SweepResult,
  measure: number,
  { levels }: PointResult,
): readonly PublishedFigure[] =>
  (sweep.published ?? []).filter(
    (figure) =>
      figure.measure === sweep.measures[measure] &&
      figure.at.every((label, place) => label === levels[place]?.label),
  );

const nameOf = ({ levels }: PointResult): string => levels.map(({ label }) => label).join(', ');

const dotText = (point: PointResult, dot: TrialDot, measure: RunMeasure): string =>
  measure.isVerdict
    ? `${nameOf(point)}\n${dot.value === 1 ? 'example' : 'counterexample'}, seed ${dot.seed}`
    : `${nameOf(point)}\n${valueText(dot.value, measure)}, seed ${dot.seed}`;

/** Draws a published value as a hollow diamond, with a line for its tolerance. */
const publishedMarks = (
  figures: readonly { readonly figure: PublishedFigure; readonly along: number | string }[],
  isAcross: boolean,
): readonly Plot.Markish[] => {
  const from = ({ figure }: (typeof figures)[number]) =>
    Math.max(0, figure.value - figure.tolerance);
  const to = ({ figure }: (typeof figures)[number]) => figure.value + figure.tolerance;
  const value = ({ figure }: (typeof figures)[number]) => figure.value;
  const shape = {
    symbol: 'diamond',
    r: 6,
    stroke: ink,
    strokeWidth: 2,
    fill: 'var(--panel)',
  } as const;
  const line = { stroke: ink, strokeWidth: 1.5 } as const;
  return isAcross
    ? [
        Plot.ruleY(figures, { y: 'along', x1: from, x2: to, ...line }),
        Plot.dot(figures, { y: 'along', x: value, ...shape }),
      ]
    : [
        Plot.ruleX(figures, { x: 'along', y1: from, y2: to, ...line }),
        Plot.dot(figures, { x: 'along', y: value, ...shape }),
      ];
};

/** The number of dots on a curve, from the smallest value to the largest. */
const DOTS_ON_CURVE = 20;

const cumulative = (
  { isLogarithmic, measure: place, result }: ChartSpec,
  measure: RunMeasure,
): Parts => {
  const series = chartSeriesOf(result, null);
  const dots: PlacedDot[] = [];
  const figures: { readonly figure: PublishedFigure; readonly along: number }[] = [];
  const marks = series.flatMap(({ points }, order) => {
    const [at = 0] = points;
    const point = result.points[at];
    if (point === undefined) return [];
    const { colour, symbol } = lookOf(order, series.length);
    const all = trialDotsOf(point, at, place);
    const steps = all.map(({ value }, rank) => ({ value, share: (rank + 1) / all.length }));
    const own = Array.from({ length: Math.min(DOTS_ON_CURVE, all.length) }, (_, turn) => {
      const rank = Math.ceil(((turn + 1) * all.length) / Math.min(DOTS_ON_CURVE, all.length));
      return { rank, dot: all[rank - 1] };
    }).flatMap(({ dot, rank }) =>
      dot === undefined
        ? []
        : [{ ...dot, x: dot.value, y: rank / all.length, text: dotText(point, dot, measure) }],
    );
    dots.push(...own);
    for (const figure of publishedAt(result, place, point)) {
      if (figure.statistic !== 'mean') {
        figures.push({ figure, along: figure.statistic === 'median' ? 0.5 : 1 });
      }
    }
    const [first] = steps;
    return [
      Plot.line(first === undefined ? [] : [{ ...first, share: 0 }, ...steps], {
        x: 'value',
        y: 'share',
        curve: 'step-after',
        stroke: colour,
        strokeWidth: 2,
      }),
      Plot.dot(own, { x: 'x', y: 'y', symbol, r: 3.5, fill: colour, className: 'trials' }),
    ];
  });
  const entries = series.map(({ name }, order) => ({
    text: name,
    ...lookOf(order, series.length),
  }));
  return {
    marks: [...marks, ...publishedMarks(figures, true)],
    dots,
    key: figures.length === 0 ? entries : [...entries, publishedEntry],
    scales: {
      x: {
        label: axisTitle(measure),
        type: isLogarithmic ? 'log' : 'linear',
        nice: !isLogarithmic,
      },
      y: { label: 'Share of trials', domain: [0, 1], percent: false, tickFormat: '.0%' },
    },
    height: null,
  };
};

/**
 * For a measure that is true or false in each trial, picks one trial with the rarer outcome. `dots` must be in
 * ascending order.
 */
const rarerOf = (dots: readonly TrialDot[]): readonly TrialDot[] => {
  const mean = dots.reduce((sum, { value }) => sum + value, 0) / dots.length;
  return mean > 0.5 ? dots.slice(0, 1) : dots.slice(-1);
};

/** Samples the trials at the 5th, 50th, 95th and 100th percentiles. */
const spreadOut = (dots: readonly TrialDot[]): readonly TrialDot[] =>
  [0.05, 0.5, 0.95, 1].flatMap((share) => trialAtQuantile(dots, share) ?? []);

/** The most lines that get percentile bands. With more lines, the bands would hide each other. */
const MOST_BANDS = 3;

const bands = (
  { isLogarithmic, measure: place, result }: ChartSpec,
  measure: RunMeasure,
): Parts => {
  const axis = axisFactorIndexOf(result.sweep) ?? 0;
  const series = chartSeriesOf(result, axis);
  const { levels = [], name = '' } = result.sweep.vary[axis] ?? {};
  const xOf = (point: PointResult): number => point.levels[axis]?.value ?? 0;
  const dots: PlacedDot[] = [];
  const figures: { readonly figure: PublishedFigure; readonly along: number }[] = [];
  const marks = series.flatMap(({ points }, order) => {
    const { colour, symbol } = lookOf(order, series.length);
    const rows = points.flatMap((at) => {
      const point = result.points[at];
      const spread = point?.spreads[place];
      if (point === undefined || spread == null) return [];
      const all = trialDotsOf(point, at, place);
      const quantile = (share: number): number => trialAtQuantile(all, share)?.value ?? 0;
      const x = xOf(point);
      for (const dot of measure.isVerdict ? rarerOf(all) : spreadOut(all)) {
        const y = measure.isVerdict ? spread.mean : dot.value;
        dots.push({ ...dot, x, y, text: dotText(point, dot, measure) });
      }
      for (const figure of publishedAt(result, place, point)) figures.push({ figure, along: x });
      const error = 2 * (spread.error ?? 0);
      return [
        {
          x,
          p5: quantile(0.05),
          p25: quantile(0.25),
          p50: quantile(0.5),
          p75: quantile(0.75),
          p95: quantile(0.95),
          mean: spread.mean,
          low: spread.mean - error,
          high: spread.mean + error,
        },
      ];
    });
    const band = { x: 'x', fill: colour, curve: 'linear' } as const;
    const own = dots.filter(({ point }) => points.includes(point));
    return [
      ...(series.length > MOST_BANDS || measure.isVerdict
        ? []
        : [
            Plot.areaY(rows, { ...band, y1: 'p5', y2: 'p95', fillOpacity: 0.12 }),
            Plot.areaY(rows, { ...band, y1: 'p25', y2: 'p75', fillOpacity: 0.2 }),
          ]),
      Plot.lineY(rows, {
        x: 'x',
        y: measure.isVerdict ? 'mean' : 'p50',
        stroke: colour,
        strokeWidth: 2,
      }),
      ...(measure.isVerdict
        ? []
        : [Plot.dot(own, { x: 'x', y: 'y', symbol, r: 2.5, fill: colour, className: 'trials' })]),
      Plot.ruleX(rows, { x: 'x', y1: 'low', y2: 'high', stroke: colour, strokeWidth: 2 }),
      Plot.dot(rows, {
        x: 'x',
        y: 'mean',
        symbol,
        r: 5,
        stroke: colour,
        strokeWidth: 2,
        fill: series.length === 1 ? 'var(--panel)' : 'none',
      }),
    ];
  });
  const mean: Entry = {
    text: 'mean ± 2 standard errors',
    symbol: 'circle',
    colour: 'var(--accent)',
    isHollow: true,
  };
  const shade = { symbol: 'square', colour: 'var(--accent)' } as const;
  const entries: readonly Entry[] =
    series.length > 1
      ? series.map(({ name: text }, order) => ({ text, ...lookOf(order, series.length) }))
      : measure.isVerdict
        ? [mean]
        : [
            mean,
            { text: '25th to 75th percentile', opacity: 0.45, ...shade },
            { text: '5th to 95th percentile', opacity: 0.2, ...shade },
          ];
  const values = levels.flatMap(({ value }) => value ?? []);
  const [least = 0, most = 0] = [Math.min(...values), Math.max(...values)];
  return {
    marks: [...marks, ...publishedMarks(figures, false)],
    dots,
    key: figures.length === 0 ? entries : [...entries, publishedEntry],
    scales: {
      x: {
        label: name,
        type: least > 0 && most / least >= 50 ? 'log' : 'linear',
        ticks: values,
        tickFormat: (value: number) => levels.find((level) => level.value === value)?.label ?? '',
        inset: 12,
      },
      y: {
        label: axisTitle(measure),
        type: isLogarithmic ? 'log' : 'linear',
        zero: !isLogarithmic,
        nice: true,
        grid: true,
        ticks: 6,
        ...(measure.isVerdict ? { tickFormat: '.0%' } : {}),
      },
    },
    height: null,
  };
};

const bars = ({ measure: place, result }: ChartSpec, measure: RunMeasure): Parts => {
  const dots: PlacedDot[] = [];
  const figures: { readonly figure: PublishedFigure; readonly along: string }[] = [];
  const rows = result.points.flatMap((point, at) => {
    const spread = point.spreads[place];
    const name = nameOf(point);
    if (spread == null) return [];
    const all = trialDotsOf(point, at, place);
    for (const dot of measure.isVerdict ? rarerOf(all) : spreadOut(all).slice(1, 2)) {
      dots.push({ ...dot, x: spread.mean, y: name, text: dotText(point, dot, measure) });
    }
    for (const figure of publishedAt(result, place, point)) figures.push({ figure, along: name });
    const error = 2 * (spread.error ?? 0);
    const known = publishedAt(result, place, point).map(
      ({ tolerance, value }) => value + tolerance,
    );
    return [
      {
        name,
        mean: spread.mean,
        low: Math.max(0, spread.mean - error),
        high: spread.mean + error,
        end: Math.max(spread.mean + error, ...known),
        text: valueText(spread.mean, measure),
      },
    ];
  });
  const longest = Math.max(
    0,
    ...result.points.map((point) => textWidth(nameOf(point), TEXT_PIXELS)),
  );
  const entry: Entry = {
    text: 'mean ± 2 standard errors',
    symbol: 'square',
    colour: 'var(--accent)',
  };
  return {
    marks: [
      Plot.barX(rows, {
        y: 'name',
        x: 'mean',
        fill: 'var(--accent)',
        fillOpacity: 0.8,
        insetTop: 4,
        insetBottom: 4,
      }),
      Plot.ruleY(rows, { y: 'name', x1: 'low', x2: 'high', stroke: ink, strokeWidth: 2 }),
      ...publishedMarks(figures, true),
      Plot.text(rows, {
        y: 'name',
        x: 'end',
        text: 'text',
        textAnchor: 'start',
        dx: 12,
        fill: ink,
      }),
    ],
    dots,
    key: figures.length === 0 ? [entry] : [entry, publishedEntry],
    scales: {
      marginLeft: Math.min(220, 16 + longest),
      x: {
        label: axisTitle(measure),
        zero: true,
        nice: true,
        grid: true,
        insetRight: 64,
        ...(measure.isVerdict ? { tickFormat: '.0%' } : {}),
      },
      y: { label: null, domain: result.points.map(nameOf), type: 'band' },
    },
    height: result.points.length * 34,
  };
};

const heat = ({ measure: place, result }: ChartSpec, measure: RunMeasure): Parts => {
  const [rows, columns] = result.sweep.vary;
  const dots: PlacedDot[] = [];
  const cells = result.points.flatMap((point, at) => {
    const spread = point.spreads[place];
    const [{ label: y = '' } = {}, { label: x = '' } = {}] = point.levels;
    if (spread == null) return [];
    for (const dot of spreadOut(trialDotsOf(point, at, place)).slice(1, 2)) {
      dots.push({ ...dot, x, y, text: dotText(point, dot, measure) });
    }
    const published = publishedAt(result, place, point).map(
      ({ value }) => `\n◇ ${valueText(value, measure)}`,
    );
    return [
      {
        x,
        y,
        mean: spread.mean,
        text: valueText(spread.mean, measure) + published.join(''),
        isPublished: published.length > 0,
      },
    ];
  });
  const most = Math.max(...cells.map(({ mean }) => mean), Number.MIN_VALUE);
  const longest = Math.max(
    0,
    ...(rows?.levels ?? []).map(({ label }) => textWidth(label, TEXT_PIXELS)),
  );
  const band = (factor: Factor | undefined) => ({
    label: factor?.name ?? null,
    domain: factor?.levels.map(({ label }) => label) ?? [],
    type: 'band' as const,
  });
  const entry: Entry = {
    text: 'mean: the more, the stronger',
    symbol: 'square',
    colour: 'var(--accent)',
    opacity: 0.45,
  };
  return {
    marks: [
      Plot.cell(cells, {
        x: 'x',
        y: 'y',
        fill: 'var(--accent)',
        fillOpacity: ({ mean }) => 0.45 * (mean / most),
        inset: 1,
      }),
      Plot.text(cells, { x: 'x', y: 'y', text: 'text', fill: ink }),
    ],
    dots,
    key: cells.some(({ isPublished }) => isPublished) ? [entry, publishedEntry] : [entry],
    scales: {
      marginLeft: Math.min(220, 16 + longest),
      x: band(columns),
      y: { ...band(rows), labelAnchor: 'top' },
    },
    height: (rows?.levels.length ?? 1) * 52,
  };
};

const partsOf = (part: ChartSpec, measure: RunMeasure): Parts => {
  switch (part.form) {
    case 'cumulative':
      return cumulative(part, measure);
    case 'bands':
      return bands(part, measure);
    case 'bars':
      return bars(part, measure);
    case 'heat':
      return heat(part, measure);
  }
};

/** Draws the legend above the chart, in as many lines as it needs. */
const keyMarks = (
  key: readonly Entry[],
  width: number,
): { readonly marks: readonly Plot.Markish[]; readonly height: number } => {
  let left = 0;
  let line = 0;
  const placed = key.map((entry) => {
    const length = 40 + textWidth(entry.text, TEXT_PIXELS);
    if (left > 0 && left + length > width) {
      left = 0;
      line += 1;
    }
    const at = { left, line };
    left += length;
    return { ...entry, ...at };
  });
  const height = (line + 1) * LINE_HEIGHT;
  const marks = placed.flatMap(
    ({ colour, isHollow, left: dx, line: own, opacity, symbol, text }) => {
      const at = { frameAnchor: 'top-left', dy: (own + 0.5) * LINE_HEIGHT - height - 12 } as const;
      return [
        Plot.dot([0], {
          ...at,
          dx: dx + 6,
          symbol,
          r: 5,
          ...(isHollow === true
            ? { stroke: colour, strokeWidth: 2, fill: 'var(--panel)' }
            : { fill: colour, fillOpacity: opacity ?? 1 }),
        }),
        Plot.text([text], {
          ...at,
          dx: dx + 18,
          textAnchor: 'start',
          lineAnchor: 'middle',
          fill: ink,
        }),
      ];
    },
  );
  return { marks, height };
};

/** Draws a sweep's results so far in the current theme. `width` is in pixels. */
export const drawSweepChart = (part: ChartSpec, width: number): SweepChartElement => {
  const measure = part.result.measures[part.measure];
  if (measure === undefined) throw new Error('A sweep is drawn by one of its measures.');
  const { dots, height, key, marks, scales } = partsOf(part, measure);
  const marginLeft = scales.marginLeft ?? 56;
  const head = keyMarks(key, width - marginLeft);
  const usual = Math.round(Math.min(440, Math.max(260, width * 0.45)));
  const marginTop = LINE_HEIGHT + head.height + 20;
  const marginBottom = 48;
  const near = { x: 'x', y: 'y', maxRadius: 24 } as const;
  // The cast is safe, because Plot returns a bare SVG element unless its own legend or title options are used.
  return Plot.plot({
    width,
    height: (height ?? usual) + marginTop + marginBottom,
    marginTop,
    marginBottom,
    marginRight: 24,
    ...scales,
    marginLeft,
    style: {
      color: ink,
      background: 'transparent',
      fontFamily: 'var(--words)',
      fontSize: `${TEXT_PIXELS}px`,
      overflow: 'visible',
    },
    marks: [
      ...head.marks,
      ...marks,
      Plot.dot(dots, Plot.pointer({ ...near, r: 8, stroke: ink, strokeWidth: 2 })),
      Plot.tip(
        dots,
        Plot.pointer({
          ...near,
          title: 'text',
          fill: 'var(--panel)',
          stroke: 'var(--track)',
          fontSize: TEXT_PIXELS,
        }),
      ),
    ],
  }) as SweepChartElement;
};
