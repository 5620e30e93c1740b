import { useSession } from '../../session/store.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { explainRefusal } from './refusals.ts';

/** Returns the sentence on why a message refuses a candidate, unless it could answer a question. */
export const useRefusal = (message: MessageInFlight): string | null => {
  const isNearQuestion = useIsNearQuestion();
  return useSession(({ run }) => (run && !isNearQuestion ? explainRefusal(run, message) : null));
};
