import { useLayoutEffect } from 'react';
import type { StopSubject } from '../../../scenario/stories/subject.ts';
import { useContextSession } from '../../../session/store.ts';

/**
 * Sets the stage's subject (what the caption is about, which the stage highlights) to a fixed value. Used for captions
 * that were prepared in advance, as in a comparison or in print.
 */
export const FixedStageEmphasis = ({
  subject,
}: {
  readonly subject: StopSubject | undefined;
}): null => {
  const session = useContextSession();
  useLayoutEffect(() => session.followSubject(() => subject), [session, subject]);
  return null;
};
