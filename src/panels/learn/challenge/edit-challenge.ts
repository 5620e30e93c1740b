import type { Game } from '../../../course/challenges/game.ts';
import type { LoadedChallenge } from '../../../course/challenges/library.ts';
import { parseMove } from '../../../course/challenges/moves.ts';
import { setAuthoring } from '../../../session/story/authoring.ts';
import { navigateToRun } from '../../common/open-run.ts';

/**
 * Opens a challenge for authoring. If `won` is given, its moves become the stored solution, and their number becomes
 * the par.
 */
export const editChallenge = ({ protocol, scenario }: LoadedChallenge, won?: Game): void => {
  const solved = won && {
    challenge: {
      ...won.challenge,
      par: Math.max(1, won.moveCount),
      solution: won.moves.flatMap((move) => parseMove(protocol, move) ?? []),
    },
  };
  setAuthoring(true);
  navigateToRun(protocol, {
    scenario: { ...scenario, ...solved },
    atMicros: scenario.challenge?.fromMicros ?? 0,
  });
};
