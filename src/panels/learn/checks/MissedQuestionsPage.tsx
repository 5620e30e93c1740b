import { useState } from 'react';
import { markPaper } from '../../../course/checks/marks.ts';
import type { PaperQuestion } from '../../../course/checks/questions.ts';
import { clearQuizMistakes } from '../../../session/course/check-results.ts';
import {
  listPracticeMistakes,
  type PracticeMistakes,
} from '../../../session/course/practice-mistakes.ts';
import {
  loadQuizAttempt,
  type QuizAttempt,
  saveQuizAttempt,
} from '../../../session/course/quiz-attempts.ts';
import { useStudentWork } from '../../../session/course/use-student-work.ts';
import { focus } from '../../../ui/focus.ts';
import { useAsync } from '../../common/use-async.ts';
import { Card, CoursePageFrame, ProblemMessage } from '../course/CoursePageFrame.tsx';
import exercise from '../course/exercises/Exercise.module.css';
import frame from '../course/Frame.module.css';
import styles from './Check.module.css';
import { loadMissedQuestions } from './load-paper.ts';
import { QuizForm } from './QuizForm.tsx';

const TITLE = 'Your mistakes';
const SITTING_KEY = 'review';
const BLANK: QuizAttempt = { seed: 0, responses: {}, isMarked: false };

const loadMistakes = async () => {
  const [missed, practice] = await Promise.all([loadMissedQuestions(), listPracticeMistakes()]);
  return { missed, practice };
};

const MissedQuestions = ({ questions }: { readonly questions: readonly PaperQuestion[] }) => {
  const [marked, setMarked] = useState<QuizAttempt | null>(null);
  const stored = useStudentWork(() => loadQuizAttempt(SITTING_KEY));
  const sitting = marked ?? stored ?? BLANK;
  const setSitting = (next: QuizAttempt): void => {
    if (next.isMarked) setMarked(next);
    saveQuizAttempt(SITTING_KEY, next.isMarked ? BLANK : next);
  };
  const { mistakes } = markPaper(questions, sitting.responses);
  const corrected = questions.map(({ id }) => id).filter((id) => !mistakes.includes(id));
  return (
    <>
      {sitting.isMarked ? (
        <p ref={focus} tabIndex={-1} className={exercise['score']}>
          {corrected.length} of {questions.length} corrected
        </p>
      ) : (
        <p className={styles['prose']}>
          You missed these questions in your latest attempt at each quiz. A correct answer removes a
          question from this page. To raise your score, take the quiz again.
        </p>
      )}
      <QuizForm
        questions={questions}
        sitting={sitting}
        onChange={setSitting}
        onMarked={() => clearQuizMistakes(corrected)}
      />
    </>
  );
};

const Practice = ({ item, wrong }: PracticeMistakes) => (
  <div>
    <a href={item.address}>{item.title}</a>
    {wrong.map(({ question, response }) => (
      <p key={question} className={frame['note']}>
        {item.kind === 'story' && `${question} `}You answered “{response}”.
      </p>
    ))}
  </div>
);

/**
 * The "Your mistakes" page. Missed quiz questions can be answered again here, and wrong predictions and exercises are
 * listed as links.
 */
export const MissedQuestionsPage = () => {
  const { value, error } = useAsync(loadMistakes);
  return (
    <CoursePageFrame title={TITLE} help="course">
      <h1>{TITLE}</h1>
      <ProblemMessage text={error} />
      {value === undefined && error === undefined && <p className={frame['note']}>Loading…</p>}
      {value?.missed.length === 0 && value.practice.length === 0 && (
        <p>
          There is nothing to review. Questions that you get wrong in{' '}
          <a href="#/course">the course</a> are collected here.
        </p>
      )}
      {value && value.missed.length > 0 && <MissedQuestions questions={value.missed} />}
      {value && value.practice.length > 0 && (
        <Card title="Predictions and exercises">
          {value.practice.map((each) => (
            <Practice key={each.item.key} {...each} />
          ))}
        </Card>
      )}
    </CoursePageFrame>
  );
};
