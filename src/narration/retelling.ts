/** An edited run: find the steps that its captions tell and, after a correction, repeat its later actions and update them. */

export { divideAtAction, divideAtEdit, repeatLaterInSteps } from './replay/repeat-later.ts';
export { mergeCaptions } from './retelling/merge.ts';
export {
  asFreePlay,
  isSameRun,
  type Narration,
  narrate,
  playToEnding,
} from './retelling/narrate.ts';
export { findToldSteps, isEditedRun } from './retelling/recognise.ts';
