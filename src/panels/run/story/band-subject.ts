import { currentCaptionStop } from '../../../narration/index.ts';
import { parseSubject } from '../../../scenario/stories/subject.ts';
import { freePlayStepOfCaption } from '../../../session/story/story-state.ts';
import type { CaptionSubjectSource } from '../../../session/view/follow-subject.ts';
import { captionBandContentOf } from './band-content.ts';

/**
 * Returns the subject of the caption above the stage, that is, what the stage should highlight for it. While the user
 * drags the timeline, the previous subject stays until the seek has finished.
 */
export const captionBandSubjectOf: CaptionSubjectSource = (state) => {
  const { mode, pendingSeek, run, subject } = state;
  if (mode === 'scrubbing' && pendingSeek !== null) return subject;
  const content = captionBandContentOf(state);
  if (run === null || content === null || content.kind === 'invitation') return undefined;
  if (content.kind === 'stop') return content.subject;
  if (content.kind === 'end') {
    const step = content.isGenerated ? undefined : freePlayStepOfCaption(run);
    return step?.atMicros === run.nowMicros ? step.subject : parseSubject(content.text);
  }
  return content.explainsPause || pendingSeek !== null
    ? undefined
    : currentCaptionStop(run)?.subject;
};
