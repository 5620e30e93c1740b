import {
  type ActionMomentRuler,
  type MovableAction,
  momentBandOf,
  suggestMoveDirection,
} from '../../narration/moments.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { SuggestedCrashToMove } from './state.ts';

/**
 * Returns a scenario's last action if it is a crash that can be moved. Its `direction` is null, because the results at
 * other times are not known yet.
 */
export const findLastMovableCrash = (
  { script }: Scenario,
  actions: readonly MovableAction[],
): SuggestedCrashToMove | null => {
  const action = actions.at(-1);
  return action?.entries.some((entry) => entry.intervention.kind === 'kill') &&
    action.entries.some((entry) => entry === script.at(-1))
    ? { action, direction: null }
    : null;
};

/**
 * Returns a crash with the direction in which to move it, or null if no other time gives a result that is worth
 * suggesting on the main button.
 */
export const suggestMovingCrash = (
  action: MovableAction,
  ruler: ActionMomentRuler,
  isExperiment: boolean,
): SuggestedCrashToMove | null => {
  // An experiment already crashes its server at the interesting moment. Moving that crash is worth offering only if
  // some moment does harm, such as blocking the participants.
  if (isExperiment && !momentBandOf(ruler).some(({ isGrave }) => isGrave)) return null;
  const direction = suggestMoveDirection(ruler);
  return direction && { action, direction };
};
