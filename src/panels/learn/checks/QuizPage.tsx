import { useCallback } from 'react';
import { chapterAddress } from '../../../course/chapters/library.ts';
import { CHECK_PREFIX, type Check } from '../../../course/checks/library.ts';
import { markPaper } from '../../../course/checks/marks.ts';
import type { Paper } from '../../../course/checks/paper.ts';
import { PASS_MARK } from '../../../course/checks/pass-mark.ts';
import { formatScore } from '../../../course/checks/score.ts';
import { MAX_RESPONSE_CHARACTERS, paperVersionOf } from '../../../course/work.ts';
import { bestQuizScore, recordQuizAttempt } from '../../../session/course/check-results.ts';
import { focus } from '../../../ui/focus.ts';
import { InlineMarkdown } from '../../common/Markdown.tsx';
import { useAsync } from '../../common/use-async.ts';
import { CoursePageFrame, ProblemMessage } from '../course/CoursePageFrame.tsx';
import frame from '../course/Frame.module.css';
import styles from './Check.module.css';
import { loadQuizPaper } from './load-paper.ts';
import { QuestionView } from './QuestionView.tsx';
import { QuizForm } from './QuizForm.tsx';
import { QuizResult } from './QuizResult.tsx';
import { newQuizAttempt, useQuizAttempt } from './use-quiz-attempt.ts';

const Introduction = ({ id, unitNumber }: Check) => {
  const best = bestQuizScore(id);
  return (
    <p className={styles['prose']}>
      {unitNumber === null ? (
        'This quiz mixes questions from every unit.'
      ) : (
        <>
          These questions test <a href={chapterAddress(id)}>chapter {unitNumber}</a>.
        </>
      )}{' '}
      The pass mark is {formatScore(PASS_MARK)}. You can try again with new questions as often as
      you like, and your best attempt counts. Your answers are saved as you type, so you can leave
      and continue later.
      {best !== null && ` Your best so far is ${formatScore(best)}.`}
    </p>
  );
};

const EarlierVersion = ({ id, score }: { readonly id: string; readonly score: number | null }) => (
  <p key={score} ref={score === null ? null : focus} tabIndex={-1} className={styles['title']}>
    {score !== null && <b>You scored {formatScore(score)}. </b>}
    This is a quiz of version 1, and its score is not recorded.{' '}
    <a href={`#/${CHECK_PREFIX}${id}`}>Take the current quiz</a>
  </p>
);

interface ExplainProps extends Pick<Paper, 'explain'> {
  readonly isMarked: boolean;
  readonly text: string;
  readonly onChange: (text: string) => void;
}

const Explain = ({ explain, isMarked, onChange, text }: ExplainProps) =>
  explain && (
    <section className={styles['question']} aria-label="Explain">
      <h2>
        Explain <small className={frame['note']}>Not marked</small>
      </h2>
      <label className={`${frame['stack']} ${styles['prose']}`}>
        <span>
          <InlineMarkdown text={explain.question} />
        </span>
        <textarea
          className={frame['input']}
          rows={3}
          maxLength={MAX_RESPONSE_CHARACTERS}
          value={text}
          onChange={({ target }) => onChange(target.value)}
        />
      </label>
      {isMarked && (
        <p className={styles['prose']}>
          <b>Model answer.</b> <InlineMarkdown text={explain.answer} />
        </p>
      )}
    </section>
  );

/** A unit's quiz, or the final quiz. */
export const QuizPage = ({ hash }: { readonly hash: string }) => {
  const [sitting, setSitting] = useQuizAttempt(hash);
  const { isMarked, responses, seed } = sitting;
  const version = paperVersionOf(sitting);
  const {
    value: paper,
    latest,
    error,
  } = useAsync(useCallback(() => loadQuizPaper(hash, seed, version), [hash, seed, version]));
  const title = latest?.check.title ?? 'Quiz';
  return (
    <CoursePageFrame title={title} help="course/quizzes-and-your-score">
      <h1
        key={seed}
        data-spoken={latest && true}
        ref={focus}
        tabIndex={-1}
        className={styles['title']}
      >
        {title}
      </h1>
      <ProblemMessage text={error} />
      {paper === undefined && error === undefined && <p className={frame['note']}>Loading…</p>}
      {paper?.counts === false && (
        <EarlierVersion
          id={paper.check.id}
          score={isMarked ? markPaper(paper.questions, responses).score : null}
        />
      )}
      {paper?.counts && !isMarked && <Introduction {...paper.check} />}
      {paper?.counts && isMarked && (
        <QuizResult
          check={paper.check}
          paper={paper}
          sitting={sitting}
          onRetake={() => setSitting(newQuizAttempt())}
        />
      )}
      {paper && (
        <QuizForm
          questions={paper.questions}
          sitting={sitting}
          onChange={setSitting}
          onMarked={(result) => paper.counts && recordQuizAttempt(paper.check.id, result)}
        >
          {paper.unmarked && (
            <QuestionView
              question={paper.unmarked}
              number={paper.questions.length + 1}
              responses={responses['unmarked'] ?? []}
              problems={[]}
              isMarked={isMarked}
              isPractice
              onChange={(unmarked) =>
                setSitting({ ...sitting, responses: { ...responses, unmarked } })
              }
            />
          )}
          <Explain
            explain={paper.explain}
            text={responses['explain']?.[0] ?? ''}
            onChange={(text) =>
              setSitting({ ...sitting, responses: { ...responses, explain: [text] } })
            }
            isMarked={isMarked}
          />
        </QuizForm>
      )}
    </CoursePageFrame>
  );
};
