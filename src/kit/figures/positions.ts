import type { NodeId } from '../../sim/data/identifiers.ts';

/** A point on a lifeline: a broadcast, the end of a message, a crash or a restart. */
export interface StepPoint {
  readonly node: NodeId;
  readonly step: number;
  readonly isSend?: true;
  /** For the end of a message, its start. */
  readonly start?: StepPoint;
}

/** Distances, as fractions of a step. */
const SPACING = { edge: 0.08, usual: 0.06, flight: 0.25, overtaken: 0.35 } as const;

const isLate = ({ start, step }: StepPoint): boolean => start !== undefined && start.step < step;

const gapBetween = (before: StepPoint, point: StepPoint): number =>
  before.start && !isLate(before) && isLate(point) ? SPACING.overtaken : SPACING.usual;

/** Positions points within their steps, in their given order on each lifeline. Sends go left, and arrivals right. */
export const positionPoints = (points: readonly StepPoint[]): ((point: StepPoint) => number) => {
  const offsets = new Map<StepPoint | undefined, number>();
  const offsetOf = (point: StepPoint | undefined): number => offsets.get(point) ?? 0;
  const last = new Map<string, StepPoint>();
  const next = new Map<StepPoint | undefined, StepPoint>();
  const widths = new Map<number, number>();
  const widthOf = ({ step }: StepPoint): number => widths.get(step) ?? 1;
  const movable = new Set<StepPoint | undefined>();
  for (const point of points) {
    const { isSend, node, start, step } = point;
    const before = last.get(`${node} ${step}`);
    const offset = Math.max(
      before ? offsetOf(before) + gapBetween(before, point) : SPACING.edge,
      start?.step === step ? offsetOf(start) + SPACING.flight : 0,
    );
    offsets.set(point, offset);
    widths.set(step, Math.max(widthOf(point), offset + SPACING.edge));
    last.set(`${node} ${step}`, point);
    next.set(before, point);
    if (!isSend && (!isLate(point) || movable.has(before))) movable.add(point);
  }
  for (const point of points.toReversed()) {
    const after = next.get(point);
    if (movable.has(point))
      offsets.set(
        point,
        after ? offsetOf(after) - gapBetween(point, after) : widthOf(point) - SPACING.edge,
      );
  }
  return (point) => point.step + offsetOf(point) / widthOf(point);
};
