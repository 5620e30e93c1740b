import { useEffect, useState } from 'react';
import { markExercise, responseProblem } from '../../../../course/exercises/exercise.ts';
import { exerciseKey } from '../../../../course/work.ts';
import { loadStoredResult, recordExercise } from '../../../../session/course/results.ts';
import { writeWorkRow } from '../../../../session/course/storage.ts';
import { useStudentWork } from '../../../../session/course/use-student-work.ts';
import { recordCourseItemVisit } from '../../../../session/course/visits.ts';
import type { LoadedExercise } from './load-exercise.ts';

/**
 * Keeps a student's responses to an exercise. `check` marks them and records the attempt, unless a response is missing
 * or cannot be parsed.
 */
export const useExerciseAttempt = ({ exercise, kind, seed }: LoadedExercise) => {
  const key = exerciseKey(kind.id, seed);
  useEffect(() => recordCourseItemVisit({ key }), [key]);
  const marked = useStudentWork(() => loadStoredResult(key))?.responses;
  const typed = useStudentWork(() => loadStoredResult(key, 'unfinished'))?.responses;
  const draft = exercise.fields.map((_, index) => typed?.[index] ?? '');
  // The responses of an attempt that was marked but not stored. This happens if a learning platform kept only the score
  // of the first attempt, and the student tries again.
  const [unrecorded, setUnrecorded] = useState<readonly string[]>();
  const isMarked = (marked ?? unrecorded) !== undefined;
  const [showsProblems, setShowsProblems] = useState(false);
  const problems = exercise.fields.map((field, index) => responseProblem(field, draft[index]));
  return {
    responses: marked ?? unrecorded ?? draft,
    isMarked,
    problems: showsProblems && !isMarked ? problems : [],
    respond: (index: number, response: string): void =>
      writeWorkRow('unfinished', key, { responses: draft.with(index, response) }),
    check: (form: HTMLFormElement): void => {
      const unanswered = problems.findIndex((problem) => problem !== null);
      setShowsProblems(true);
      form
        .querySelector<HTMLElement>(
          unanswered < 0 ? '[role=status]' : `[name="field-${unanswered}"]`,
        )
        ?.focus();
      if (unanswered >= 0) return;
      recordExercise(kind.id, seed, draft, markExercise(exercise, draft));
      setUnrecorded(draft);
    },
  };
};
