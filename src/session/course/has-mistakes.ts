import { listCheckMistakes } from './check-results.ts';
import { readTable } from './storage.ts';

/**
 * Returns whether the student has any mistakes to review. Stories and exercises are checked last, because marking them
 * loads their protocols.
 */
export const hasMistakes = async (): Promise<boolean> => {
  if (listCheckMistakes().length > 0) return true;
  const hasPractised =
    readTable('predictions').size > 0 ||
    [...readTable('results').keys()].some((key) => key.startsWith('exercise/'));
  if (!hasPractised) return false;
  const { listPracticeMistakes } = await import('./practice-mistakes.ts');
  return (await listPracticeMistakes()).length > 0;
};
