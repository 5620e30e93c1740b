import { formatList } from '../../kit/presentation/words.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import type { SessionState } from '../state.ts';

/**
 * Returns true if an edit may have made an author's caption or question false. Rewording that text clears the warning.
 */
export const mayCaptionBeOutdated = (
  ownWords: SessionState['ownWords'],
  { ask, text }: Caption,
): boolean => ownWords?.toCheck.includes(ask?.question ?? text) ?? false;

/** Names the stops that the author should check, or returns null. */
export const describeOutdatedCaptions = ({ ownWords, run }: SessionState): string | null => {
  if (!ownWords?.toCheck.length) return null;
  const captions = run?.scenario.captions ?? [];
  const numbers = [...new Set(captions.map(({ atMicros }) => atMicros))].flatMap((micros, index) =>
    captions.some((each) => each.atMicros === micros && mayCaptionBeOutdated(ownWords, each))
      ? `${index + 1}`
      : [],
  );
  return numbers.length === 0
    ? null
    : `Check your own words at ${numbers.length > 1 ? 'stops' : 'stop'} ${formatList(numbers)}.`;
};
