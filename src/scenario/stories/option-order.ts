import { shuffled, streamKey } from '../../sim/data/random.ts';
import type { LibraryScenario } from '../../sim/protocol/parts/teaching.ts';
import { findStory, type StoryIdentity } from '../../sim/scenario/origin.ts';
import type { Prediction } from '../../sim/scenario/scenario.ts';

/**
 * Returns the indices of a question's options in the order in which they are shown. A library story's options are
 * shuffled by its ID and the question's number, so rewording does not move them. Any other keep their author's order.
 */
export const optionOrder = (
  library: readonly LibraryScenario[],
  story: StoryIdentity,
  { question, options }: Prediction,
): readonly number[] => {
  const entry = findStory(library, story);
  const questions = entry?.scenario.captions?.flatMap(({ ask }) => ask?.question ?? []) ?? [];
  const number = questions.indexOf(question);
  const indices = [...options.keys()];
  return number < 0
    ? indices
    : shuffled(streamKey(number, `${story.protocol}/${entry?.id}`), indices);
};

/** Returns the letter of the option at a position. A number would run into an option such as “1, because…”. */
export const optionLetter = (position: number): string =>
  String.fromCodePoint('A'.charCodeAt(0) + position);
