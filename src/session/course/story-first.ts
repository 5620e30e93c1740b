import type { LoadedChallenge } from '../../course/challenges/library.ts';
import { loadAnswers } from '../story/answers.ts';
import { listUnrevealedQuestions } from '../story/lock-questions.ts';
import { useCourseContext } from './context.ts';
import { itemAddress } from './position.ts';
import { indexOfStory } from './story-position.ts';

/** Returns the address of the course's story whose unanswered questions this challenge would give away, or null. */
export const storyToAnswerFirst = (challenge: LoadedChallenge): string | null => {
  const { course } = useCourseContext.getState();
  const index = indexOfStory(course, challenge.scenario);
  if (course === null || index < 0) return null;
  const answers = loadAnswers(challenge.protocol.scenarios, challenge.scenario);
  return listUnrevealedQuestions(challenge).every((question) => question in answers)
    ? null
    : itemAddress(course.address, index);
};
