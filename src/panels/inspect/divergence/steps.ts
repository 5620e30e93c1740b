import type { Divergence } from '../../../check/replicas/replica-history.ts';
import { bisectLast } from '../../../session/history/lifelines.ts';

/** A column of the chart: a pixel range and the maximum number of states in it. */
export interface DivergenceColumn {
  readonly fromX: number;
  readonly toX: number;
  readonly states: number;
}

/**
 * Computes the chart's columns up to `endX`. Each pixel shows its maximum, so that brief divergence stays
 * visible.
 */
export const divergenceColumns = (
  divergences: readonly Divergence[],
  toX: (micros: number) => number,
  width: number,
  endX: number,
): readonly DivergenceColumn[] => {
  const end = Math.min(width, endX);
  const steps: DivergenceColumn[] = [];
  // Start with the last period that begins at or before the left edge. Earlier ones have ended.
  const first = bisectLast(divergences, ({ fromMicros }) => toX(fromMicros) <= 0);
  for (let place = Math.max(0, first); place < divergences.length; place++) {
    const divergence = divergences[place];
    if (divergence === undefined) break;
    const { fromMicros, states } = divergence;
    const next = divergences[place + 1];
    const fromX = Math.max(0, Math.floor(toX(fromMicros)));
    const toNext = next === undefined ? end : Math.min(end, Math.floor(toX(next.fromMicros)));
    if (fromX >= end) break;
    if (toNext < 0) continue;
    const toStep = Math.max(toNext, fromX + 1);
    const last = steps.at(-1);
    if (last === undefined) {
      steps.push({ fromX, toX: toStep, states });
    } else if (last.states === states || toStep <= last.toX) {
      const most = Math.max(last.states, states);
      steps[steps.length - 1] = { ...last, toX: Math.max(last.toX, toStep), states: most };
    } else {
      steps.push({ fromX: last.toX, toX: toStep, states });
    }
  }
  return steps;
};

/** Describes the current divergence. */
export const divergenceText = ({ states, live }: Pick<Divergence, 'states' | 'live'>): string => {
  if (live === 0) return 'No server is running.';
  if (states === 1)
    return live === 1
      ? 'One server is running.'
      : `All ${live} live servers have applied the same values.`;
  return `${live} live servers hold ${states} different states.`;
};
