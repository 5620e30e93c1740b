import { useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { explainRefusal } from './refusals.ts';

/**
 * Returns a sentence that says why a message refuses a candidate, or null. It is also null near a question, whose
 * answer it could give away.
 */
export const useRefusal = (message: MessageInFlight): string | null => {
  const isNearQuestion = useIsNearQuestion();
  return useSession(({ run }) => (run && !isNearQuestion ? explainRefusal(run, message) : null));
};
