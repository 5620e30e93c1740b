import { listQuizMistakes } from './check-results.ts';
import { readWorkTable } from './storage.ts';

/**
 * Returns whether the student has any mistakes to review. Stories and exercises are checked last, because marking them
 * loads their protocols.
 */
export const hasMistakesToReview = async (): Promise<boolean> => {
  if (listQuizMistakes().length > 0) return true;
  const hasPractised =
    readWorkTable('predictions').size > 0 ||
    [...readWorkTable('results').keys()].some((key) => key.startsWith('exercise/'));
  if (!hasPractised) return false;
  const { listPracticeMistakes } = await import('./practice-mistakes.ts');
  return (await listPracticeMistakes()).length > 0;
};
