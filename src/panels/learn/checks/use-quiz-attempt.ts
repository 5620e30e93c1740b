import { useEffect, useState } from 'react';
import { PAPER_VERSION } from '../../../course/work.ts';
import {
  copyQuizAttemptToResult,
  loadQuizAttempt,
  type QuizAttempt,
  saveQuizAttempt,
} from '../../../session/course/quiz-attempts.ts';
import { useStudentWork } from '../../../session/course/use-student-work.ts';
import { saveWhenHidden } from '../../../session/storage/page-hidden.ts';
import { freshSeed } from './load-paper.ts';

/**
 * How often the quiz in progress is passed to `copyQuizAttemptToResult`. That makes a learning platform save, so it is not done on
 * every keystroke.
 */
const SHARE_INTERVAL_MILLIS = 3_000;

/** Starts an attempt at a quiz, with a new seed and so new questions. */
export const newQuizAttempt = (): QuizAttempt => ({
  version: PAPER_VERSION,
  seed: freshSeed(),
  responses: {},
  isMarked: false,
});

/** Returns the current attempt at the quiz with this address, and a function that replaces it. */
export const useQuizAttempt = (
  address: string,
): readonly [QuizAttempt, (sitting: QuizAttempt) => void] => {
  const key = address.slice('#/'.length);
  const [first] = useState(newQuizAttempt);
  // Stores the attempt before the first answer, so that the same questions come back. A student may work on paper and
  // type nothing for a while.
  useEffect(() => {
    if (loadQuizAttempt(key) === null) saveQuizAttempt(key, first);
  }, [key, first]);
  useEffect(() => {
    const share = (): void => copyQuizAttemptToResult(key);
    const timer = setInterval(share, SHARE_INTERVAL_MILLIS);
    const stopSaving = saveWhenHidden(share);
    return () => {
      share();
      clearInterval(timer);
      stopSaving();
    };
  }, [key]);
  return [
    useStudentWork(() => loadQuizAttempt(key)) ?? first,
    (sitting) => saveQuizAttempt(key, sitting),
  ];
};
