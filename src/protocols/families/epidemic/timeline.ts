import type { Micros, SeriesDiagram } from '../../../kit/internal.ts';

/** The time axis grows in steps of this many units. */
const AXIS_STEP = 5;

/** Records a few quantities over time and draws them as a series diagram. */
export class Timeline {
  readonly #points: { readonly atMicros: Micros; readonly values: readonly number[] }[] = [];

  /** Appends a point, replacing any other at the same time. */
  add(atMicros: Micros, values: readonly number[]): void {
    if (this.#points.at(-1)?.atMicros === atMicros) this.#points.pop();
    this.#points.push({ atMicros, values });
  }

  /** Draws one series per quantity, with time counted from the first point. `current` adds a final point. */
  draw(
    time: { readonly label: string; readonly nowMicros: Micros; readonly unitMicros: Micros },
    y: SeriesDiagram['y'],
    series: readonly Omit<SeriesDiagram['series'][number], 'points'>[],
    current?: readonly number[],
  ): SeriesDiagram {
    const { label, nowMicros, unitMicros } = time;
    const unitsAt = (micros: Micros): number =>
      (micros - (this.#points[0]?.atMicros ?? nowMicros)) / unitMicros;
    const last = this.#points.at(-1) ?? { atMicros: nowMicros, values: [] };
    const points = [...this.#points, { atMicros: nowMicros, values: current ?? last.values }];
    // Once nothing changes, the axis stops growing so that the curves stay legible.
    const span = Math.min(unitsAt(nowMicros), 2 * unitsAt(last.atMicros) + AXIS_STEP);
    return {
      kind: 'series',
      x: { label, maximum: AXIS_STEP * Math.max(1, Math.ceil(span / AXIS_STEP)) },
      y,
      series: series.map((each, index) => ({
        ...each,
        points: points.map(({ atMicros, values }) => [unitsAt(atMicros), values[index] ?? 0]),
      })),
    };
  }
}
