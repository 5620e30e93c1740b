import { publicPart, scoreOf, scoreSentence } from '../../labs/grading/points.ts';
import type { Grade, GradingProblem, LabCheckResult } from '../../labs/grading/result.ts';
import type { Lab } from '../../labs/lab.ts';

const located = ({ line, sentence }: GradingProblem): string =>
  line === null ? sentence : `Line ${line}: ${sentence}`;

const outputOf = (
  { extent = '', failure, kind, status }: LabCheckResult,
  { problem }: Grade,
): string => {
  if (failure !== null) return [located(failure), ...(failure.warnings ?? [])].join('\n');
  if (status === 'passed') return extent;
  if (problem !== null) return located(problem);
  return kind === 'search' ? 'The search runs only after the other checks pass.' : 'Not run.';
};

/** Every text is plain, because it can quote the student's values. */
const format = (results: object): string =>
  `${JSON.stringify({ ...results, output_format: 'text', test_output_format: 'text', test_name_format: 'text' }, null, 2)}\n`;

/** Returns the results of a submission that earns nothing, because it has no solution to grade. */
export const gradescopeRefusal = (output: string): string => format({ score: 0, output });

/** Returns results without a score, for a submission that may be right but could not be decoded or graded. */
export const gradescopeUnmarked = (output: string): string => format({ output });

/**
 * Formats a grade as Gradescope's `results.json`. Students see private checks only once grades are
 * published, so the summary, which they see at once, is about the public checks alone.
 */
export const gradescopeResults = (lab: Lab, grade: Grade): string => {
  const score = scoreOf(lab, grade);
  const problem = grade.problem === null ? [] : [located(grade.problem)];
  if (score === null)
    return gradescopeUnmarked(
      ['The code was not graded. Tell your lecturer.', ...problem].join('\n'),
    );
  const shown = publicPart(grade);
  const summary = scoreSentence(scoreOf(lab, shown) ?? score);
  return format({
    score: score.points,
    output: [
      ...(grade.outcome === 'invalid' ? ['The code does not compile.'] : []),
      ...problem,
      shown.checks.length < grade.checks.length ? `Public checks: ${summary}` : summary,
    ].join('\n'),
    tests: [
      ...(scoreOf(lab, shown) ?? score).skills.map(({ maxPoints, points, title }) => ({
        name: title,
        score: points,
        max_score: maxPoints,
        status: points === maxPoints ? 'passed' : 'failed',
        visibility: 'visible',
      })),
      ...score.checks.map((check) => ({
        name: check.title,
        ...(lab.credit !== 'skills' && { score: check.points, max_score: check.maxPoints }),
        status: check.status === 'passed' ? 'passed' : 'failed',
        output: outputOf(check, grade),
        visibility: check.private === undefined ? 'visible' : 'after_published',
      })),
    ],
  });
};
