import type { PointResult, SweepResult } from '../../../compare/sweeps/run-sweep.ts';
import type { RunMeasure } from '../../../compare/sweeps/trial.ts';
import type { DrawingForm, Sweep } from '../../../sim/protocol/sweep.ts';

/** One trial in a chart. */
export interface TrialDot {
  /** The index of the trial's combination of factor levels in `SweepResult.points`. */
  readonly point: number;
  readonly seed: number;
  readonly value: number;
}

/** Returns a combination's trials that have a value for a measure, in ascending order. */
export const trialDotsOf = (
  { trials }: Pick<PointResult, 'trials'>,
  point: number,
  measure: number,
): readonly TrialDot[] =>
  trials
    .flatMap((trial) => {
      const value = trial.kind === 'trial' ? (trial.values[measure] ?? null) : null;
      return value === null ? [] : [{ point, seed: trial.seed, value }];
    })
    .sort((one, other) => one.value - other.value);

/** Returns the trial at a quantile, by nearest rank. */
export const trialAtQuantile = (dots: readonly TrialDot[], share: number): TrialDot | undefined =>
  dots[Math.max(1, Math.ceil(share * dots.length)) - 1];

/**
 * Returns the index of the factor on the axis: the last with several levels, all numeric. Null if
 * there is none.
 */
export const axisFactorIndexOf = ({ vary }: Pick<Sweep, 'vary'>): number | null => {
  const place = vary.findLastIndex(
    ({ levels }) => levels.length > 1 && levels.every(({ value }) => value !== undefined),
  );
  return place < 0 ? null : place;
};

/** Lists the chart types for a measure, the default first. */
export const chartTypesFor = (
  sweep: Pick<Sweep, 'vary'>,
  { isVerdict }: Pick<RunMeasure, 'isVerdict'>,
): readonly DrawingForm[] => {
  const isAlongAxis = axisFactorIndexOf(sweep) !== null;
  const hasTwo = sweep.vary.length === 2;
  if (isVerdict && !hasTwo) return isAlongAxis ? ['bars', 'bands'] : ['bars'];
  return [
    ...(isAlongAxis ? (['bands'] as const) : []),
    ...(hasTwo ? (['heat'] as const) : []),
    ...(isVerdict ? [] : (['cumulative'] as const)),
    'bars',
  ];
};

/** The combinations that form one curve or line of a chart. */
export interface ChartSeries {
  readonly name: string;
  /** The indices of the combinations, in axis order. */
  readonly points: readonly number[];
}

/**
 * Returns one curve per combination or, with an axis, one line per group of combinations that
 * differ only in the axis factor.
 */
export const chartSeriesOf = (
  { sweep, points }: Pick<SweepResult, 'sweep' | 'points'>,
  axis: number | null,
): readonly ChartSeries[] => {
  const series = new Map<string, number[]>();
  points.forEach(({ levels }, place) => {
    const name = levels
      .filter((_, factor) => factor !== axis)
      .map(({ label }) => label)
      .join(', ');
    series.set(name, [...(series.get(name) ?? []), place]);
  });
  const along = (place: number): number =>
    axis === null ? 0 : (points[place]?.levels[axis]?.value ?? 0);
  return [...series].map(([name, places]) => ({
    name: name === '' ? (sweep.vary[axis ?? 0]?.name ?? '') : name,
    points: places.toSorted((one, other) => along(one) - along(other)),
  }));
};

/**
 * Formats a value to three digits with its unit. For a verdict, formats the share of runs in which
 * it holds.
 */
export const valueText = (
  value: number,
  { isVerdict, unit }: Pick<RunMeasure, 'isVerdict' | 'unit'>,
): string => {
  const rounded = String(Number((isVerdict ? value * 100 : value).toPrecision(3)));
  const after = isVerdict ? '%' : unit;
  return after === '' ? rounded : `${rounded}\u00a0${after}`;
};

/** Returns a measure's axis label. */
export const axisTitle = ({ id, isVerdict, title, unit }: RunMeasure): string => {
  if (isVerdict && !isShare({ id })) return `${title}, share of runs`;
  return unit === '' ? title : `${title} (${unit})`;
};

const isShare = ({ id }: Pick<RunMeasure, 'id'>): boolean =>
  id === 'stale-reads' || id === 'found-reads';

/**
 * Sets `isVerdict` on each share measure, such as stale reads, that is 0 or 1 in every trial. Its mean is then plotted
 * instead of its median.
 */
export const markBinaryMeasures = (result: SweepResult): SweepResult => ({
  ...result,
  measures: result.measures.map((measure, place) => ({
    ...measure,
    isVerdict:
      measure.isVerdict ||
      (isShare(measure) &&
        result.points.every((point) =>
          trialDotsOf(point, 0, place).every(({ value }) => value === 0 || value === 1),
        )),
  })),
});
