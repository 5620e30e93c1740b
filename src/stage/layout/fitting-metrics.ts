import type { Point, Size } from './geometry.ts';
import {
  MIN_NODE_GAP,
  NODE_DETAIL_LEVELS,
  type NodeMetrics,
  nodeMetrics,
  radiusRange,
} from './node-metrics.ts';

/** Returns how many dragged nodes may overlap before all nodes shrink. */
const toleratedOverlaps = (count: number): number => Math.max(2, Math.floor(count * 0.04));

/** Returns the most detailed metrics, no smaller than `least`, at which the placed servers do not overlap. */
export const largestFittingMetrics = (
  placed: (metrics: NodeMetrics) => readonly Point[],
  scale: number,
  size: Size,
  least: NodeMetrics,
  isStrict = false,
): NodeMetrics => {
  const fits = (metrics: NodeMetrics): boolean => {
    const { box } = metrics;
    const width = (box.right - box.left + MIN_NODE_GAP) / scale;
    const height = (box.bottom - box.top + MIN_NODE_GAP) / scale;
    const points = placed(metrics);
    const tolerated = isStrict ? 0 : toleratedOverlaps(points.length);
    const overlapping = new Set<number>();
    return points.every((point, one) => {
      for (let other = 0; other < one; other++) {
        const there = points[other] ?? point;
        const isNear = Math.abs(point.x - there.x) < width && Math.abs(point.y - there.y) < height;
        if (isNear) overlapping.add(one).add(other);
      }
      return overlapping.size <= tolerated;
    });
  };
  for (const detail of NODE_DETAIL_LEVELS) {
    const [largest, smallest] = radiusRange(detail, size);
    for (let radius = largest; radius >= Math.max(smallest, least.radius); radius--) {
      const metrics = nodeMetrics(detail, radius);
      if (fits(metrics)) return metrics;
    }
    if (detail === least.detail) break;
  }
  return least;
};
