import type { NodeId } from '../../sim/data/identifiers.ts';
import type { PanelName, Pointer } from '../../sim/scenario/scenario.ts';
import type { SessionState } from '../state.ts';
import { storyPositionOf } from './story-state.ts';

const NOTHING: readonly Pointer[] = [];

/** Returns the current stop's highlights; empty between stops. */
export const storyHighlightsAt = ({
  run,
}: Pick<SessionState, 'run' | 'revision'>): readonly Pointer[] => {
  const place = run === null ? null : storyPositionOf(run);
  if (place === null || !place.isAtStop) return NOTHING;
  return place.stops[place.index]?.points ?? NOTHING;
};

/** Returns the indices of a server's highlighted log entries as one string: `2 4`. */
export const highlightedLogCells = (
  state: Pick<SessionState, 'run' | 'revision'>,
  node: NodeId,
): string =>
  storyHighlightsAt(state)
    .flatMap((pointer) => (pointer.kind === 'cell' && pointer.node === node ? [pointer.index] : []))
    .join(' ');

/** Returns the first panel that the story highlights, or null. */
export const highlightedPanel = (
  state: Pick<SessionState, 'run' | 'revision'>,
): PanelName | null => {
  for (const pointer of storyHighlightsAt(state))
    if (pointer.kind === 'panel') return pointer.panel;
  return null;
};

/** Returns the line of the algorithm that the story highlights, or null. */
export const highlightedPseudocodeLine = (
  state: Pick<SessionState, 'run' | 'revision'>,
): string | null =>
  storyHighlightsAt(state).find((pointer) => pointer.kind === 'line')?.line ?? null;
