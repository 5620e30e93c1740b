import {
  type Copy,
  type Holdings,
  type NodeId,
  plainHoldings,
  slotPlace,
  variableCopy,
} from '../../../kit/internal.ts';

/** Returns a failure detector's output: the peers that it suspects, and those that it has declared failed. */
export const suspectHoldings = (
  suspects: readonly NodeId[],
  failed: readonly NodeId[] = [],
): Holdings => {
  const listCopy = (name: string, ids: readonly NodeId[], colour: Copy['colour']): Copy | null =>
    ids.length === 0
      ? null
      : variableCopy(name, ids.join(' '), {
          place: slotPlace('suspects'),
          label: `${name} ${ids.length > 2 ? `${ids.length} peers` : ids.join(' ')}`,
          shortLabel: ids.map((id) => `${id}${colour === 'bad' ? '×' : '?'}`).join(' '),
          colour,
        });
  return suspects.length + failed.length === 0
    ? plainHoldings(variableCopy('suspects', '', { label: 'no suspects', shortLabel: 'none' }))
    : plainHoldings(listCopy('suspects', suspects, 'caution'), listCopy('failed', failed, 'bad'));
};
