import { useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { explainVoteRefusal } from './refusals.ts';

/**
 * Returns a sentence that says why a message refuses a candidate, or null. It is also null near a question, whose
 * answer it could give away.
 */
export const useVoteRefusalText = (message: MessageInFlight): string | null => {
  const isNearQuestion = useIsNearQuestion();
  return useSession(({ run }) =>
    run && !isNearQuestion ? explainVoteRefusal(run, message) : null,
  );
};
