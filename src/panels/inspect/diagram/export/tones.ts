import type { LifelineAppearance } from '../../../../session/history/lifelines.ts';
import { isServerId } from '../../../../sim/data/identifiers.ts';
import { lifelinePieces } from '../lifeline-pieces.ts';
import type { DiagramPicture } from './picture.ts';

/**
 * A tone that occurs in an image, with the roles that it represents. A tone is the colour of a server that has no epoch
 * (term, view or ballot).
 */
export interface RoleColourInUse {
  readonly tone: LifelineAppearance['tone'];
  readonly roles: readonly string[];
}

const tones: readonly LifelineAppearance['tone'][] = ['active', 'done', undefined];

/** Returns the tones that running servers without an epoch have in an exported image, for its legend. */
export const roleColoursIn = ({
  window,
  lanes,
  history,
  untilMicros,
  roleAfter,
}: Pick<
  DiagramPicture,
  'window' | 'lanes' | 'history' | 'untilMicros' | 'roleAfter'
>): readonly RoleColourInUse[] => {
  const end = Math.min(untilMicros, window.startMicros + window.spanMicros);
  const pieces = lanes.ids
    .filter(isServerId)
    .flatMap((id) => lifelinePieces(history.lifelines.of(id), window.startMicros, end, 0));
  const roles = new Map<LifelineAppearance['tone'], Set<string>>();
  const asked = new Set<string>();
  for (const { segment } of pieces) {
    const { status, epoch, tone, state, fromEvent } = segment;
    if (epoch !== null || (status !== 'up' && status !== 'paused')) continue;
    // Reading an event may need a replay, so read only one per machine state.
    const look = `${tone} ${state}`;
    if (asked.has(look)) continue;
    asked.add(look);
    const role = roleAfter(fromEvent);
    if (role !== null) roles.set(tone, (roles.get(tone) ?? new Set()).add(role));
  }
  return tones.flatMap((tone) => {
    const found = roles.get(tone);
    return found === undefined ? [] : [{ tone, roles: [...found] }];
  });
};
