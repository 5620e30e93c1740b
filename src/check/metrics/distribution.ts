/** A sample size and three nearest-rank statistics, each of which occurs in the sample. */
export interface SampleStatistics {
  readonly count: number;
  readonly p50: number;
  readonly p95: number;
  readonly max: number;
}

/** Summarises a sample. Returns null if it is empty. */
export const distributionOf = (values: readonly number[]): SampleStatistics | null => {
  const sorted = [...values].sort((one, other) => one - other);
  const rank = (share: number): number =>
    sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? 0;
  return sorted.length === 0
    ? null
    : { count: sorted.length, p50: rank(0.5), p95: rank(0.95), max: rank(1) };
};
