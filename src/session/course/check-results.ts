import { CHECK_PREFIX, checks } from '../../course/checks/library.ts';
import type { PaperResult } from '../../course/checks/marks.ts';
import { completesUnit } from '../../course/progress.ts';
import { EDITION, type ItemWork } from '../../course/work.ts';
import { loadStoredResult } from './results.ts';
import { writeWorkRow } from './storage.ts';

/** Returns true if the student's result on a check (a unit's quiz) completes that unit. */
export const isQuizComplete = (id: string): boolean =>
  completesUnit(loadStoredResult(CHECK_PREFIX + id) ?? {});

/** Returns the score of the best attempt at a check, or null if there has been none. */
export const bestQuizScore = (id: string): number | null =>
  loadStoredResult(CHECK_PREFIX + id)?.score ?? null;

/**
 * Records an attempt at a check. The stored result keeps the best score, and its `responses` are the mistakes of the
 * latest attempt.
 */
export const recordQuizAttempt = (id: string, { mistakes, score }: PaperResult): void => {
  const { paper: _, ...earlier }: ItemWork = loadStoredResult(CHECK_PREFIX + id) ?? {
    edition: EDITION,
  };
  writeWorkRow('results', CHECK_PREFIX + id, {
    ...earlier,
    responses: mistakes,
    score: Math.max(score, earlier.score ?? 0),
  });
};

/** Lists the IDs of the questions that were missed in a check and have not been corrected. */
export const listQuizMistakes = (): readonly string[] => [
  ...new Set(checks.flatMap(({ id }) => loadStoredResult(CHECK_PREFIX + id)?.responses ?? [])),
];

/** Removes questions from the mistakes of every check. Scores do not change. */
export const clearQuizMistakes = (corrected: readonly string[]): void => {
  for (const { id } of checks) {
    const work = loadStoredResult(CHECK_PREFIX + id);
    const responses = work?.responses?.filter((each) => !corrected.includes(each));
    if (responses?.length !== work?.responses?.length)
      writeWorkRow('results', CHECK_PREFIX + id, { ...work, responses });
  }
};
