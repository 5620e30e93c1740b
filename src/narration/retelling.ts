/**
 * The entry point for editing a recorded run: finding the steps that its captions describe and, after a correction,
 * repeating its later actions and updating the captions.
 */

export { divideAtAction, divideAtEdit, repeatLaterInSteps } from './replay/repeat-later.ts';
export { mergeCaptions } from './retelling/merge.ts';
export {
  asFreePlay,
  type ComputedNarration,
  isSameRun,
  narrate,
  playToEnding,
} from './retelling/narrate.ts';
export { findToldSteps, isEditedRun } from './retelling/recognise.ts';
