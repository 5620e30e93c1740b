import { useLayoutEffect } from 'react';
import type { StopSubject } from '../../../scenario/stories/subject.ts';
import { useContextSession } from '../../../session/store.ts';

/** Tells the stage the subject of a caption that was prepared in advance, as in a comparison or on paper. */
export const FixedStageEmphasis = ({
  subject,
}: {
  readonly subject: StopSubject | undefined;
}): null => {
  const session = useContextSession();
  useLayoutEffect(() => session.followSubject(() => subject), [session, subject]);
  return null;
};
