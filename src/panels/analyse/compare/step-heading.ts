import { captionForPairRows } from '../../../narration/pairs.ts';
import type { ComparedClusters } from './open-clusters.ts';

/**
 * Returns the heading of a presented comparison at a step. If the results table has changed, the heading describes it.
 * Otherwise it is the caption of the first cluster that has moved on. Returns null at the first step.
 */
export const describeComparisonStep = (
  { player: { sides, steps }, results }: ComparedClusters,
  index: number,
): string | null => {
  if (index <= 0 || results.length === 0) return null;
  const names = sides.map(({ label }) => ({ title: label, subject: label }));
  const [before, now = null] = [index - 1, index].map((each) =>
    captionForPairRows(results[each]?.rows ?? [], names),
  );
  const side = steps[index]?.findIndex((stop, at) => stop !== steps[index - 1]?.[at]) ?? -1;
  return now !== before || side < 0 ? now : `${sides[side]?.label}: ${steps[index]?.[side]?.text}`;
};
