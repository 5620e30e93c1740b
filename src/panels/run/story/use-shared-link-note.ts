import { linkNoteAtCurrentMoment, replayedQuestion } from '../../../session/routing/link-note.ts';
import { replaySharedRun, setLinkNoteStatus } from '../../../session/routing/shared-run.ts';
import type { LinkNote } from '../../../session/state.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { isWaitingForUser } from '../../../session/story/story-state.ts';
import type { StepButtonSpec } from './step-choices.ts';

/** Returns the link's note while it takes the caption's place. It gives way to an answer to Why?, and to a story's question on the way. */
export const useSharedLinkNote = (): LinkNote | undefined =>
  useSession((state) => {
    const { answers, aside, run } = state;
    if (aside || !run) return undefined;
    const question = replayedQuestion(state);
    return question && !isWaitingForUser(run, answers) ? question : linkNoteAtCurrentMoment(state);
  });

/** Returns the main and the middle button at a note's moment, and none elsewhere. */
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
