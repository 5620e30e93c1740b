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
  const write = (): void => {
    const hash = path + movesQuery(playedMoves(store.getState()));
    // Play can make a move while the next page is loading.
    if (path.startsWith('#/challenge') && currentPath() === path && location.hash !== hash)
      replaceAddress(hash);
  };
  // A link whose moves were refused stays as it is.
  if (location.hash === path) write();
  return store.subscribe(write);
};
