import type { RemoteDirection, ViewCommandHandlers } from '../page/controls.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';
import { exitBeyondViewSteps } from '../page/step-key.ts';
import type { ComparisonPlayer } from './player.ts';

/**
 * Returns a comparison player's handlers for the page's keys. `beyond` says what Next does after the last step, and
 * Back before the first.
 */
export const comparisonKeyHandlersOf = (
  player: ComparisonPlayer,
  beyond: Pick<ViewCommandHandlers, RemoteDirection>,
  firstIndex = 0,
): ViewCommandHandlers => {
  const lastIndex = player.steps.length - 1;
  const stepping = (direction: RemoteDirection, edge: number, move: () => void) => (): void => {
    const { index, isMoving } = player.store.getState();
    const leave = beyond[direction] ?? exitBeyondViewSteps();
    if (leave && index === edge && !isMoving) leave(direction);
    else move();
  };
  return {
    next: stepping('next', lastIndex, () => player.next(prefersReducedMotion())),
    back: stepping('back', firstIndex, player.back),
    toggle: player.toggle,
    start: () => player.jumpTo(0),
    end: () => player.jumpTo(Math.max(player.restIndex, player.store.getState().reachedIndex)),
  };
};
