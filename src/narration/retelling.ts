/** After a correction of a run: repeat its later actions, and update its story's captions. */

export { repeatLaterInSteps } from './replay/repeat-later.ts';
export { mergeCaptions } from './retelling/merge.ts';
export {
  asFreePlay,
  isNarrated,
  isSameRun,
  type Narration,
  narrate,
  playToEnding,
} from './retelling/narrate.ts';
