import { runToCompletion } from '../../narration/index.ts';
import type { Run } from '../../sim/run/run.ts';
import { findRemedy, neededRemedyOf } from '../free-play/remedy.ts';
import type { FreePlayNextStep } from '../free-play/step.ts';
import { suggestAction } from '../free-play/suggest-action.ts';

/** Returns the action that the main button offers at an ending, once the search for a remedy has ended. */
export const offeredAction = (run: Run): FreePlayNextStep | null =>
  (neededRemedyOf(run) && runToCompletion(findRemedy(run))) ?? suggestAction(run);
