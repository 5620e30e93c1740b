import { type Stop, stopsSoFar } from '../../narration/index.ts';
import { scriptedWrites } from '../../scenario/scripted-writes.ts';
import type { Run } from '../../sim/run/run.ts';
import { sentencesOf } from '../../text/prose.ts';
import { shownSpan } from './span.ts';

/** Leaves out of a phase's caption the explanation that the slide on screen has already given. Its first sentence says what happens, and stays. */
export const explainOnce = (caption: string, stop: Stop, run: Run): string => {
  const start = stop.phase && shownSpan(run.scenario)?.start;
  if (!start) return caption;
  const [first, ...explanation] = sentencesOf(caption, scriptedWrites(run.scenario));
  if (explanation.length === 0) return caption;
  const told: string[] = [];
  for (const earlier of stopsSoFar(run)) {
    if (earlier.atMicros < start.atMicros) break;
    if (earlier.atMicros < stop.atMicros && earlier.phase?.id === stop.phase?.id)
      told.push(earlier.text);
    // One more stop would cost the forecast of an action that the slide does not play.
    if (earlier.atMicros === start.atMicros) break;
  }
  const news = explanation.filter((sentence) => !told.some((text) => text.includes(sentence)));
  return [first, ...news].join(' ');
};
