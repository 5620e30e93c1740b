import { type PoolWorker, stopPool } from '../../workers/pool.ts';
import type { Submission } from '../submission.ts';
import type { GradeOptions, GradingSelection } from './grade.ts';
import type { LabApi } from './handlers.ts';
import type { Grade } from './result.ts';

/** Grades one submission. */
export type GradeCode = (
  lab: GradeOptions['lab'],
  submission: Submission,
  selection?: GradingSelection,
) => Promise<Grade>;

/**
 * Runs a job that grades many submissions, one after another. Identical code is graded once. Workers start
 * on first use, and are replaced after code that could not be graded, which may still be running in them.
 */
export const withGrader = async <Result>(
  startWorkers: () => readonly PoolWorker<LabApi>[],
  options: Pick<GradeOptions, 'signal' | 'onProgress' | 'limitMillis'>,
  job: (grade: GradeCode) => Promise<Result>,
): Promise<Result> => {
  const grades = new Map<string, Grade>();
  let workers: readonly PoolWorker<LabApi>[] = [];
  const stop = (): void => {
    stopPool({ workers });
    workers = [];
  };
  try {
    return await job(async (lab, submission, selection = {}) => {
      const key = JSON.stringify([submission, selection, lab.credit]);
      const known = grades.get(key);
      if (known !== undefined) return known;
      const { gradeLab } = await import('./grade.ts');
      if (workers.length === 0) workers = startWorkers();
      const grade = await gradeLab({ ...options, lab, submission, selection, workers });
      if (grade.outcome === 'not graded') stop();
      grades.set(key, grade);
      return grade;
    });
  } finally {
    stop();
  }
};
