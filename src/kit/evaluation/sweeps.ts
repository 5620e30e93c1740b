import type { FactorLevel, PublishedFigure } from '../../sim/protocol/sweep.ts';

/** The measures of what one write costs. */
export const writeCostMeasures = ['write-messages', 'write-delays', 'write-disks'] as const;

/** The measures of what one read costs. */
export const readCostMeasures = ['read-messages', 'read-delays'] as const;

/** Returns one level for each cluster size. */
export const serverLevels = (counts: readonly number[]): readonly FactorLevel[] =>
  counts.map((nodes) => ({ label: String(nodes), value: nodes, set: { nodes } }));

/** Returns the writes of a transaction that touches `count` servers, starting at the server with index `first`. */
export const writesAcrossServers = (
  count: number,
  first = 0,
): readonly { readonly key: string; readonly value: string }[] =>
  [...'abcdefgh'].slice(first, first + count).map((key) => ({ key, value: '1' }));

/** Returns reference values, one per measure, that the trials must match exactly. */
export const exactFigures = (
  at: readonly string[],
  source: string,
  values: Readonly<Record<string, number>>,
): readonly PublishedFigure[] =>
  Object.entries(values).map(([measure, value]) => ({
    at,
    measure,
    statistic: 'mean',
    value,
    tolerance: 0,
    source,
  }));

/** Returns three standard errors of a proportion estimated from independent samples. */
export const samplingTolerance = (probability: number, samples: number): number =>
  Number((3 * Math.sqrt((probability * (1 - probability)) / samples)).toPrecision(3));

/**
 * Returns a reference probability with a tolerance of three standard errors. Returns nothing if that exceeds half
 * the probability, because agreement would then be no evidence.
 */
export const probabilityFigure = (
  at: readonly string[],
  measure: string,
  {
    probability,
    source,
    trials,
  }: { readonly probability: number; readonly trials: number; readonly source: string },
): readonly PublishedFigure[] => {
  const value = Number(probability.toPrecision(4));
  const tolerance = samplingTolerance(value, trials);
  return value > 0 && tolerance <= value / 2
    ? [{ at, measure, statistic: 'mean', value, tolerance, source }]
    : [];
};
