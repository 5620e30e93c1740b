import { type NarrationStop, stopsSoFar } from '../../narration/index.ts';
import { scriptedWrites } from '../../scenario/scripted-writes.ts';
import type { Run } from '../../sim/run/run.ts';
import { sentencesOf } from '../../text/prose.ts';
import { shownLectureItemSpan } from './span.ts';

/**
 * Removes from a phase's caption any explanation that an earlier caption on the same slide has given. The first
 * sentence says what happens, and is always kept.
 */
export const withoutRepeatedExplanation = (
  caption: string,
  stop: NarrationStop,
  run: Run,
): string => {
  const start = stop.phase && shownLectureItemSpan(run.scenario)?.start;
  if (!start) return caption;
  const [first, ...explanation] = sentencesOf(caption, scriptedWrites(run.scenario));
  if (explanation.length === 0) return caption;
  const told: string[] = [];
  for (const earlier of stopsSoFar(run)) {
    if (earlier.atMicros < start.atMicros) break;
    if (earlier.atMicros < stop.atMicros && earlier.phase?.id === stop.phase?.id)
      told.push(earlier.text);
    // Stop here, because reading one more stop would simulate ahead from an action that the slide does not play.
    if (earlier.atMicros === start.atMicros) break;
  }
  const news = explanation.filter((sentence) => !told.some((text) => text.includes(sentence)));
  return [first, ...news].join(' ');
};
