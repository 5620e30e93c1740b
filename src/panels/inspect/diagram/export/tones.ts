import type { LifelineAppearance } from '../../../../session/history/lifelines.ts';
import { isServerId } from '../../../../sim/data/identifiers.ts';
import { lifelinePieces } from '../lifeline-pieces.ts';
import type { DiagramPicture } from './picture.ts';

/** A colour used for servers without an epoch, and the roles it represents. */
export interface RoleColourInUse {
  readonly tone: LifelineAppearance['tone'];
  readonly roles: readonly string[];
}

const tones: readonly LifelineAppearance['tone'][] = ['active', 'done', undefined];

/** Returns the tones of the running servers without an epoch in an image. */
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
