import { unitAddress } from '../../../course/chapters/library.ts';
import { practiceAddress } from '../../../course/checks/draw-exercises.ts';
import { CHECK_PREFIX, type Check, REVIEW_ADDRESS } from '../../../course/checks/library.ts';
import { markPaper } from '../../../course/checks/marks.ts';
import type { Paper, TestedObjective } from '../../../course/checks/paper.ts';
import { isPass, PASS_MARK } from '../../../course/checks/pass-mark.ts';
import { formatScore } from '../../../course/checks/score.ts';
import { bestQuizScore, isQuizComplete } from '../../../session/course/check-results.ts';
import { useCourseContext, useIsHomework } from '../../../session/course/context.ts';
import type { QuizAttempt } from '../../../session/course/quiz-attempts.ts';
import { Button } from '../../../ui/Button.tsx';
import { focus } from '../../../ui/focus.ts';
import exercise from '../course/exercises/Exercise.module.css';
import frame from '../course/Frame.module.css';
import styles from './Check.module.css';

const Objective = ({
  objective,
  sitting,
}: {
  readonly objective: TestedObjective;
  readonly sitting: QuizAttempt;
}) => {
  const { mistakes, score } = markPaper(objective.questions, sitting.responses);
  const missed = objective.questions.find(({ id }) => mistakes.includes(id));
  return (
    <li>
      {objective.text} <b>{formatScore(score)}</b>
      {missed && (
        <span className={styles['links']}>
          {objective.sections.map(({ address, title }) => (
            <a key={address} href={address}>
              Reread “{title}”
            </a>
          ))}
          <a href={practiceAddress(missed.source, sitting.seed)}>
            Practise<span className="unseen">: {missed.source.title}</span>
          </a>
        </span>
      )}
    </li>
  );
};

interface QuizResultProps {
  readonly check: Check;
  readonly paper: Paper;
  readonly sitting: QuizAttempt;
  readonly onRetake: () => void;
}

/**
 * The result of a quiz, with a score for each learning objective. Until the quiz is passed, the main button retakes it.
 */
export const QuizResult = ({
  check: { id, unitNumber },
  onRetake,
  paper,
  sitting,
}: QuizResultProps) => {
  const next = useCourseContext((context) => context.next);
  const { score } = markPaper(paper.questions, sitting.responses);
  const best = bestQuizScore(id) ?? score;
  const isComplete = isQuizComplete(id);
  const isAssigned = useIsHomework(CHECK_PREFIX + id);
  const unitName = isAssigned ? 'Quiz' : `Unit ${unitNumber}`;
  const name = unitNumber === null ? 'Final quiz' : unitName;
  const retake = (
    <Button large {...(!isComplete && { variant: 'accent' })} onClick={onRetake}>
      Try new questions
    </Button>
  );
  return (
    <section className={`${frame['card']} ${styles['result']}`} aria-label="Result">
      {/* `data-spoken` announces the heading, because the Orca screen reader says nothing when the focus comes from a button that was just removed. */}
      <h2 ref={focus} tabIndex={-1} data-spoken>
        {isPass(score)
          ? `${name} passed`
          : isComplete
            ? 'Below the pass mark'
            : `${name} not passed yet`}
        : {formatScore(score)}
      </h2>
      <p>
        The pass mark is {formatScore(PASS_MARK)}, and your best attempt is {formatScore(best)}
        {isPass(best) && !isPass(score) && ', so your pass stands'}. Each answer is explained below.
        {isComplete &&
          !isPass(best) &&
          ' You completed this quiz before it had a pass mark, so it counts as passed.'}
        {!isComplete && ' Reread the sections that you missed, and then try new questions.'}
      </p>
      <ul>
        {paper.objectives.map((objective) => (
          <Objective key={objective.text} objective={objective} sitting={sitting} />
        ))}
      </ul>
      <div className={exercise['actions']}>
        {!isComplete && retake}
        <a
          className={isComplete ? frame['primary'] : undefined}
          href={next?.address ?? (unitNumber === null ? '#/course' : unitAddress(unitNumber + 1))}
        >
          {next === null ? 'Continue the course' : `Continue: ${next.title}`}
        </a>
        {isComplete && retake}
        <a href={REVIEW_ADDRESS}>Review your mistakes</a>
      </div>
    </section>
  );
};
