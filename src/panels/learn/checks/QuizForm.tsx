import { type ReactNode, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { markPaper, type PaperResult } from '../../../course/checks/marks.ts';
import {
  listOpenAnswers,
  type PaperQuestion,
  problemsOf,
} from '../../../course/checks/questions.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import type { QuizAttempt } from '../../../session/course/quiz-attempts.ts';
import { Button } from '../../../ui/Button.tsx';
import { focus } from '../../../ui/focus.ts';
import exercise from '../course/exercises/Exercise.module.css';
import { QuestionView } from './QuestionView.tsx';

interface QuizFormProps {
  readonly questions: readonly PaperQuestion[];
  readonly sitting: QuizAttempt;
  readonly onChange: (sitting: QuizAttempt) => void;
  readonly onMarked: (result: PaperResult) => void;
  /** Content to show after the questions that earn points. */
  readonly children?: ReactNode;
}

/**
 * A form of quiz questions that are marked together. On submit, an answer that cannot be parsed must be corrected, and
 * blank answers need a confirmation.
 */
export const QuizForm = ({ children, onChange, onMarked, questions, sitting }: QuizFormProps) => {
  const { isMarked, responses } = sitting;
  const [showsProblems, setShowsProblems] = useState(false);
  const problems = questions.map((question) => problemsOf(question, responses[question.id]));
  const warningId = useId();
  const form = useRef<HTMLFormElement>(null);
  const [isConfirming, setConfirming] = useState(false);
  const open = questions.flatMap((question, number) =>
    listOpenAnswers(question, responses[question.id]).map(({ index, isBlank }) => ({
      name: `question-${number + 1}-${index}`,
      isBlank,
    })),
  );
  const showProblem = (name: string | undefined): void => {
    flushSync(() => {
      setConfirming(false);
      setShowsProblems(true);
    });
    form.current?.querySelector<HTMLElement>(`[name="${name}"]`)?.focus();
  };
  const mark = (): void => {
    onMarked(markPaper(questions, responses));
    onChange({ ...sitting, isMarked: true });
  };
  const submit = (): void => {
    const unreadable = open.find(({ isBlank }) => !isBlank);
    if (unreadable) showProblem(unreadable.name);
    else if (open.length > 0) setConfirming(true);
    else mark();
  };
  const asksAboutBlanks = isConfirming && open.length > 0;
  return (
    <form
      ref={form}
      className={exercise['form']}
      data-seed={sitting.seed}
      onSubmit={(event) => {
        event.preventDefault();
        if (!isMarked) submit();
      }}
    >
      {questions.map((question, index) => (
        <QuestionView
          key={question.id}
          question={question}
          number={index + 1}
          responses={responses[question.id] ?? []}
          problems={(showsProblems && !isMarked && problems[index]) || []}
          isMarked={isMarked}
          onChange={(given) => {
            setConfirming(false);
            onChange({ ...sitting, responses: { ...responses, [question.id]: given } });
          }}
        />
      ))}
      {children}
      {!isMarked && asksAboutBlanks && (
        <div className={exercise['actions']}>
          <p id={warningId}>
            {formatCount(open.length, 'answer is', 'answers are')} blank or incomplete, and will
            earn no points.
          </p>
          <Button
            ref={focus}
            large
            variant="accent"
            aria-describedby={warningId}
            onClick={() => showProblem(open[0]?.name)}
          >
            Keep answering
          </Button>
          <Button large onClick={mark}>
            Submit with blanks
          </Button>
        </div>
      )}
      {!isMarked && !asksAboutBlanks && (
        <div className={exercise['actions']}>
          <Button type="submit" variant="accent" large>
            Check answers
          </Button>
        </div>
      )}
    </form>
  );
};
