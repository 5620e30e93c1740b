import type { NodeId } from '../../sim/data/identifiers.ts';
import type { PanelName, Pointer } from '../../sim/scenario/scenario.ts';
import type { SessionState } from '../state.ts';
import { storyPositionOf } from './story-state.ts';

const NOTHING: readonly Pointer[] = [];

/** Returns the current stop's highlights; empty between stops. */
export const pointersAt = ({ run }: Pick<SessionState, 'run' | 'revision'>): readonly Pointer[] => {
  const place = run === null ? null : storyPositionOf(run);
  if (place === null || !place.isAtStop) return NOTHING;
  return place.stops[place.index]?.points ?? NOTHING;
};

/** Returns the indices of a server's highlighted log entries as one string: `2 4`. */
export const pointedCells = (state: Pick<SessionState, 'run' | 'revision'>, node: NodeId): string =>
  pointersAt(state)
    .flatMap((pointer) => (pointer.kind === 'cell' && pointer.node === node ? [pointer.index] : []))
    .join(' ');

/** Returns the first panel that the story highlights, or null. */
export const pointedPanel = (state: Pick<SessionState, 'run' | 'revision'>): PanelName | null => {
  for (const pointer of pointersAt(state)) if (pointer.kind === 'panel') return pointer.panel;
  return null;
};

/** Returns the line of the algorithm that the story highlights, or null. */
export const pointedLine = (state: Pick<SessionState, 'run' | 'revision'>): string | null =>
  pointersAt(state).find((pointer) => pointer.kind === 'line')?.line ?? null;
