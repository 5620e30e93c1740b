import { linkNoteAtCurrentMoment, replayedQuestion } from '../../../session/routing/link-note.ts';
import { replaySharedRun, setLinkNoteStatus } from '../../../session/routing/shared-run.ts';
import type { LinkNote } from '../../../session/state.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { isWaitingForUser } from '../../../session/story/story-state.ts';
import type { StepButtonSpec } from './step-choices.ts';

/**
 * Returns the note from a shared link while it should replace the caption, and otherwise undefined. An answer to Why?
 * takes priority, and so does a story's question that is reached while the link's run replays.
 */
export const useSharedLinkNote = (): LinkNote | undefined =>
  useSession((state) => {
    const { answers, aside, run } = state;
    if (aside || !run) return undefined;
    const question = replayedQuestion(state);
    return question && !isWaitingForUser(run, answers) ? question : linkNoteAtCurrentMoment(state);
  });

/**
 * Returns the main and the middle button to show beside a shared link's note. Returns an empty list if the run is not
 * at the note's moment.
 */
export const useLinkNoteButtons = (): readonly StepButtonSpec[] => {
  const shared = useSession((state) => linkNoteAtCurrentMoment(state) && state.sharedRun);
  if (!shared) return [];
  const close = { label: 'Show caption', onClick: () => setLinkNoteStatus(pageSession, 'closed') };
  const onClick = () => replaySharedRun(pageSession);
  if (shared.startMicros >= shared.atMicros) return [close];
  return shared.note?.status === 'new'
    ? [{ label: 'Watch from the start', onClick }, close]
    : [close, { label: 'Watch again', onClick }];
};
