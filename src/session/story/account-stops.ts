import {
  captionOfStop,
  episodeOfLastActionAt,
  isNarratedAsWholeScript,
} from '../../narration/index.ts';
import type { StoryStop } from '../../scenario/stories/story-stops.ts';
import type { Run } from '../../sim/run/run.ts';
import { createCaptionOnlyStop } from './added-stops.ts';

/**
 * Returns the next stop in the narrated run of a changed algorithm, or null. Play waits at each such stop for its
 * reading time, and pauses at a violation or the ending.
 */
export const nextWholeScriptStopAfter = (run: Run, positionMicros: number): StoryStop | null => {
  const stops = isNarratedAsWholeScript(run) ? episodeOfLastActionAt(run)?.stops : undefined;
  const next = stops?.find(({ atMicros }) => atMicros > positionMicros);
  if (next === undefined) return null;
  return {
    ...createCaptionOnlyStop(next.atMicros, captionOfStop(next, run), next.subject),
    pausesPlay: next.type === 'ending' || next.kind === 'violated',
  };
};
