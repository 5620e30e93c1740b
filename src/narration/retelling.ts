/**
 * The entry point for editing a recorded run: finding the steps that its captions describe and, after a correction,
 * repeating its later actions and updating the captions.
 */

export {
  replayLaterActionsIncrementally,
  splitScriptAtAction,
  splitScriptAtEdit,
} from './replay/repeat-later.ts';
export { mergeCaptions } from './retelling/merge.ts';
export {
  asFreePlay,
  type ComputedNarration,
  computeNarration,
  isSameRun,
  playToEnding,
} from './retelling/narrate.ts';
export { findStepOfEachCaption, isStoryMadeFromFreePlay } from './retelling/recognise.ts';
