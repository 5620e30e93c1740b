import { privateLab } from '../file/private.ts';
import type { Lab, PrivateChecks } from '../lab.ts';
import type { Submission } from '../submission.ts';
import { startingGrade } from './grade.ts';
import type { GradeCode } from './grader.ts';
import { weightOf } from './points.ts';
import type { Grade, LabCheckResult } from './result.ts';

/** The first of these that either half of a grade has is the outcome of the whole. */
const PRECEDENCE = ['cancelled', 'not graded', 'invalid', 'failed'] as const;

/**
 * Grades the public checks and then the private ones, so that a private check never changes what a student
 * sees of a public one. The private search needs every other check to pass.
 * @param runs replaces the number of runs in both searches
 * @param only selects checks of either kind by ID
 * @throws LabError if the private checks are malformed
 */
export const gradeWithPrivateChecks = async (
  gradePart: GradeCode,
  lab: Lab,
  submission: Submission,
  privateChecks: PrivateChecks,
  runs?: number,
  only?: readonly string[],
): Promise<Grade> => {
  const extra = privateLab(lab, privateChecks);
  const hasSearch = extra.search.runs > 0;
  const shown = await gradePart(lab, submission, { runs, only });
  const isClean = shown.outcome === 'passed' || shown.outcome === 'partial';
  const canRun =
    isClean ||
    (shown.outcome === 'failed' && shown.checks.some(({ status }) => status !== 'skipped'));
  const hidden = canRun
    ? await gradePart(
        extra,
        { ...submission, privateChecks },
        { runs: hasSearch && isClean ? runs : 0, only },
      )
    : startingGrade(extra, { only: [] });
  const rows = hidden.checks
    .filter(({ kind }) => hasSearch || kind !== 'search')
    .map(
      (check): LabCheckResult => ({
        ...check,
        ...(check.kind === 'search' && { id: `private-${check.id}` }),
        private: weightOf(extra, check.id),
      }),
    );
  const isShortened = (hasSearch || only !== undefined) && hidden.outcome === 'partial';
  return {
    ...shown,
    ...(only && { isSelection: true }),
    outcome:
      PRECEDENCE.find((outcome) => [shown.outcome, hidden.outcome].includes(outcome)) ??
      (isShortened ? 'partial' : shown.outcome),
    problem: shown.problem ?? hidden.problem,
    checks: [...shown.checks, ...rows],
  };
};
