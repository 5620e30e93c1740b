import { movesQuery } from '../../course/challenges/address.ts';
import { replaceAddress } from '../routing/browser-history.ts';
import type { Attempt, AttemptState } from './attempt.ts';

/** Returns the moves that a link holds. A replay with the protection stands for the attack that it repeats. */
export const playedMoves = ({ attack, game }: AttemptState): readonly string[] =>
  attack ?? game.moves;

const currentPath = (): string => location.hash.replace(/\?.*/, '');

/** Keeps an attempt's moves in the page's address. Returns a function that stops. */
export const keepMovesInAddress = ({ store }: Attempt): (() => void) => {
  const path = currentPath();
  return store.subscribe((state, before) => {
    // Play can make a move while the next page is loading.
    if (state.game !== before.game && path.startsWith('#/challenge') && currentPath() === path)
      replaceAddress(path + movesQuery(playedMoves(state)));
  });
};
