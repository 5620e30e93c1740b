import { courseAddress } from '../../../../course/address.ts';
import { formatProgress, type ResultStore } from '../../../../course/homework/jobs.ts';
import { type ClassMarks, markClass, warnAboutLabs } from '../../../../course/homework/marking.ts';
import type { LoadedCourse } from '../../../../course/load-course.ts';
import { type GradeCode, withGrader } from '../../../../labs/grading/grader.ts';
import type { LabApi } from '../../../../labs/grading/handlers.ts';
import type { Grade } from '../../../../labs/grading/result.ts';
import { readClock } from '../../../../runtime/clock.ts';
import { createGlobalStore } from '../../../../runtime/stores.ts';
import type { JobContext } from '../../../../workers/job.ts';

/** An assignment and the students' files for it. */
export interface SubmissionsToMark {
  readonly course: LoadedCourse;
  readonly files: readonly File[];
}

interface MarkingProgress {
  readonly done: number;
  readonly total: number;
  readonly status: string;
  readonly search?: Grade['search'];
}

/** The progress before the first file is marked. */
export const INITIAL_MARKING_PROGRESS: MarkingProgress = {
  done: 0,
  total: 1,
  status: 'Reading the files',
};

/**
 * Caches the results and warnings of the latest assignment, so that adding a late file or visiting another page does
 * not mark the whole class again.
 */
const useKnown = createGlobalStore<{
  readonly address: string;
  readonly results: ResultStore;
  readonly warnings: readonly string[];
}>(() => ({ address: '', results: new Map(), warnings: [] }));

/** Marks the files that are new since the last time, and returns the marks of all. */
export const markStudentFiles = (
  { course, files }: SubmissionsToMark,
  { signal, report, startWorkers }: JobContext<MarkingProgress>,
): Promise<{ readonly marks: ClassMarks; readonly warnings: readonly string[] }> => {
  let progress = INITIAL_MARKING_PROGRESS;
  let startedMillis = 0;
  const onJob = (done: number, total: number): void => {
    signal.throwIfAborted();
    if (done === 0) startedMillis = readClock();
    progress = { done, total, status: formatProgress(done, total, readClock() - startedMillis) };
    report(progress);
  };
  return withGrader(
    startWorkers<LabApi>,
    { signal, onProgress: ({ search }) => report({ ...progress, search }) },
    async (gradeCode) => {
      const address = courseAddress(course, 'mark');
      if (useKnown.getState().address !== address) {
        const warnings = await warnAboutLabs(course, gradeCode);
        signal.throwIfAborted();
        useKnown.setState({ address, results: new Map(), warnings });
      }
      const { results, warnings } = useKnown.getState();
      // A grade that was cancelled midway must not be kept as a mark.
      const gradeWhole: GradeCode = (...args) =>
        gradeCode(...args).finally(() => signal.throwIfAborted());
      return { warnings, marks: await markClass(course, files, onJob, gradeWhole, results) };
    },
  );
};
