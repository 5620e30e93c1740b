import type { Micros } from '../../sim/data/time.ts';
import type { Caption, Scenario } from '../../sim/scenario/scenario.ts';
import type { ComputedNarration, NarratedStep } from './narrate.ts';
import {
  hasSameText,
  isNearlySimultaneous,
  isSimultaneous,
  matchListsOneToOne,
  type TimedStoryItem,
} from './pair-steps.ts';

/**
 * For a story to count as an edited run, it needs more than this many captions on computed steps for each caption
 * elsewhere. A hand-written caption can fall on a step by chance.
 */
const MATCHES_PER_OTHER_CAPTION = 2;

/**
 * Returns whether a story is an edited run: free play whose computed captions were copied and then perhaps reworded. No
 * stored field says so. Such a story either still has a computed caption, or has its captions at the exact microseconds
 * of computed steps. Captions at an action prove nothing, because any author puts one there.
 */
export const isStoryMadeFromFreePlay = (
  { actions, steps }: ComputedNarration,
  { captions = [] }: Scenario,
): boolean => {
  if (captions.some((caption) => steps.some((step) => hasSameText(caption, step)))) return true;
  // Actions in quick succession can leave no step between them, so a caption on every step is enough too.
  const isCopied = (step: NarratedStep): boolean =>
    captions.some((each) => isSimultaneous(each, step));
  if (steps.length > actions.length && steps.every(isCopied)) return true;
  const between = captions.filter(
    (caption) => !actions.some((each) => isNearlySimultaneous(caption, each)),
  );
  const matches = between.filter((caption) => steps.some((each) => isSimultaneous(caption, each)));
  const others = between.filter(
    (caption) => !caption.ask && !steps.some((each) => isNearlySimultaneous(caption, each)),
  );
  return matches.length > MATCHES_PER_OTHER_CAPTION * others.length;
};

/**
 * Whether a caption at this time would show the run as it is at the step: after the step's event, and not after the
 * next action.
 */
const canShow = (
  { atMicros }: TimedStoryItem,
  { eventMicros, nextAction }: NarratedStep,
): boolean => eventMicros <= atMicros && atMicros <= (nextAction?.atMicros ?? atMicros);

/**
 * Finds the computed step that each caption of an edited run describes. The map is keyed by the caption's time, and has
 * no entry for a caption that the author added.
 */
export const findStepOfEachCaption = (
  { steps }: ComputedNarration,
  captions: readonly Caption[],
): ReadonlyMap<Micros, NarratedStep> => {
  const pairs = matchListsOneToOne(
    captions.filter(({ ask }) => !ask),
    steps,
    [
      [hasSameText, isNearlySimultaneous, canShow],
      [isSimultaneous, canShow],
      [isNearlySimultaneous, canShow],
    ],
  );
  return new Map([...pairs].map(([{ atMicros }, step]) => [atMicros, step]));
};
