import { movesQuery } from '../../course/challenges/address.ts';
import { replaceAddress } from '../routing/browser-history.ts';
import type { ChallengeAttempt, ChallengeAttemptState } from './attempt.ts';

/**
 * Returns the moves to put in a link. While a win is being replayed with the protection restored, these are the
 * original winning moves.
 */
export const playedMoves = ({ attack, game }: ChallengeAttemptState): readonly string[] =>
  attack ?? game.moves;

const currentPath = (): string => location.hash.replace(/\?.*/, '');

/** Keeps an attempt's moves in the page's address. Returns a function that stops. */
export const keepMovesInAddress = ({ store }: ChallengeAttempt): (() => void) => {
  const path = currentPath();
  const write = (): void => {
    const hash = path + movesQuery(playedMoves(store.getState()));
    // Check that the challenge is still the page in the address, because Play can make a move while the next page is
    // loading.
    if (path.startsWith('#/challenge') && currentPath() === path && location.hash !== hash)
      replaceAddress(hash);
  };
  // Write at once only if the address has no moves, so that a link whose moves were refused stays unchanged.
  if (location.hash === path) write();
  return store.subscribe(write);
};
