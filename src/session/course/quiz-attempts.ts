import * as v from 'valibot';
import type { Responses } from '../../course/checks/marks.ts';
import { EDITION, openPaperSchema, paperVersionOf } from '../../course/work.ts';
import { readClock } from '../../runtime/clock.ts';
import { loadStoredResult } from './results.ts';
import { readWorkTable, writeWorkRow } from './storage.ts';
import { recordCourseItemVisit } from './visits.ts';

/** One attempt at a quiz's paper (its set of questions, generated from `seed`). */
export interface QuizAttempt {
  readonly version?: number;
  readonly seed: number;
  readonly responses: Responses;
  readonly isMarked: boolean;
}

const storedSchema = v.object({
  ...openPaperSchema.entries,
  isMarked: v.boolean(),
  /** True if these responses have also been copied into the quiz's stored result. */
  isShared: v.boolean(),
});

/**
 * Returns the name of the row which records that a paper has been marked. It stops an old copy of the student's work
 * from reopening a paper whose answers were shown.
 */
const markedKey = (seed: number): string => `marked/${seed}`;

const isBlank = ({ responses }: QuizAttempt): boolean => Object.keys(responses).length === 0;

const readSitting = (key: string): v.InferOutput<typeof storedSchema> | null => {
  const row = readWorkTable('unfinished', key).get(key);
  return v.is(storedSchema, row) ? row : null;
};

/**
 * Returns the attempt to continue at a quiz: this device's, or else one that came with the student's imported work. A
 * marked paper stays until a reload, so that the student can open a run or a chapter and return to it.
 */
export const loadQuizAttempt = (key: string): QuizAttempt | null => {
  const own = readSitting(key);
  const paper = loadStoredResult(key)?.paper;
  const isSamePaper = paper?.seed === own?.seed;
  const shared =
    paper && !readWorkTable('unfinished', key).has(markedKey(paper.seed))
      ? { ...paper, isMarked: false }
      : null;
  if (own === null) return shared;
  // If this device's paper has no answers, prefer one with answers from another device.
  if (!own.isMarked && isBlank(own)) return shared ?? own;
  if (!own.isMarked) return own.isShared && isSamePaper ? shared : own;
  return own.savedAtMillis >= performance.timeOrigin ? own : shared;
};

/** Stores an attempt on the device. */
export const saveQuizAttempt = (key: string, sitting: QuizAttempt): void => {
  recordCourseItemVisit({ key });
  if (sitting.isMarked) writeWorkRow('unfinished', markedKey(sitting.seed), 1, key);
  writeWorkRow('unfinished', key, {
    ...sitting,
    savedAtMillis: Math.ceil(performance.timeOrigin + readClock()),
    isShared: false,
  });
};

/**
 * Copies an unmarked attempt into the quiz's stored result, so that it is exported and sent to a learning platform with
 * that result.
 */
export const copyQuizAttemptToResult = (key: string): void => {
  const own = readSitting(key);
  if (own === null || own.isMarked || own.isShared || isBlank(own)) return;
  const { responses, savedAtMillis, seed } = own;
  const paper = { version: paperVersionOf(own), seed, responses, savedAtMillis };
  writeWorkRow('results', key, { ...(loadStoredResult(key) ?? { edition: EDITION }), paper });
  writeWorkRow('unfinished', key, { ...own, isShared: true });
};
