import { useState } from 'react';
import { answerOf, type ChapterPart } from '../../../course/chapters/chapter.ts';
import type { QuestionPart } from '../../../course/chapters/question.ts';
import { Button } from '../../../ui/Button.tsx';
import { Status } from '../../../ui/Status.tsx';
import { InlineMarkdown } from '../../common/Markdown.tsx';
import styles from './Chapter.module.css';

interface Answerable {
  /** If true, the question starts with its answer shown. This is for a reader who came from a search result for it. */
  readonly isAnswered?: boolean;
}

/** A practice question with feedback on the chosen option. */
export const PracticeQuestion = ({ isAnswered, options, question }: QuestionPart & Answerable) => {
  const [chosen, choose] = useState(options.find(({ isCorrect }) => isCorrect && isAnswered));
  return (
    <div className={styles['aside']}>
      <p>
        <b>Check yourself.</b> <InlineMarkdown text={question} />
      </p>
      <div className={styles['options']}>
        {options.map((option) => (
          <Button
            key={option.text}
            large
            aria-pressed={option === chosen}
            onClick={() => choose(option)}
          >
            <span>
              <InlineMarkdown text={option.text} />
            </span>
          </Button>
        ))}
      </div>
      <Status>
        {chosen && (
          <>
            <b data-correct={chosen.isCorrect}>{chosen.isCorrect ? 'Correct.' : 'Not quite.'}</b>{' '}
            <InlineMarkdown text={chosen.feedback} />
          </>
        )}
      </Status>
    </div>
  );
};

/** An open question, with a model answer to compare one's own with. */
export const OpenEndedQuestion = ({
  answer,
  isAnswered,
  question,
}: Answerable & {
  readonly question: string;
  readonly answer: string;
}) => (
  <div className={styles['aside']}>
    <p>
      <b>Explain.</b> <InlineMarkdown text={question} />
    </p>
    <details open={isAnswered}>
      <summary>Show a model answer</summary>
      <p>
        <InlineMarkdown text={answer} />
      </p>
    </details>
  </div>
);

/** The answers to a chapter's questions, which on paper follow its text. */
export const PrintedAnswers = ({ parts }: { readonly parts: readonly ChapterPart[] }) => {
  const questions = parts.filter((part) => 'question' in part);
  return (
    questions.length > 0 && (
      <div className={styles['answers']}>
        <h2>Answers</h2>
        {questions.map((part) => (
          <p key={part.line}>
            <i>
              <InlineMarkdown text={part.question} />
            </i>{' '}
            <InlineMarkdown text={answerOf(part)} />
          </p>
        ))}
      </div>
    )
  );
};
