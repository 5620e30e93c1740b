import { runToCompletion } from '../../narration/index.ts';
import type { Run } from '../../sim/run/run.ts';
import { findRemedy, neededRemedyKindOf } from '../free-play/remedy.ts';
import type { FreePlayNextStep } from '../free-play/step.ts';
import { suggestAction } from '../free-play/suggest-action.ts';

/** Returns the action that the main button offers at an ending, once the search for a remedy has ended. */
export const suggestedMainAction = (run: Run): FreePlayNextStep | null =>
  (neededRemedyKindOf(run) && runToCompletion(findRemedy(run))) ?? suggestAction(run);
