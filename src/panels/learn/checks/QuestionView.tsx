import { useCallback, useId } from 'react';
import { pointsOf } from '../../../course/checks/marks.ts';
import type {
  ChoiceQuestion,
  ExerciseQuestion,
  PaperQuestion,
} from '../../../course/checks/questions.ts';
import { workedExampleAddress } from '../../../course/exercises/library.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import { InlineMarkdown } from '../../common/Markdown.tsx';
import { useAsync } from '../../common/use-async.ts';
import { PseudocodeListing } from '../chapter/PseudocodeListing.tsx';
import exercise from '../course/exercises/Exercise.module.css';
import { ExerciseGivenFacts } from '../course/exercises/ExerciseGivenFacts.tsx';
import { ExerciseQuestionField } from '../course/exercises/ExerciseQuestionField.tsx';
import frame from '../course/Frame.module.css';
import styles from './Check.module.css';
import { loadAnswerRunLinks } from './load-paper.ts';

interface QuestionProps<Kind = PaperQuestion> {
  readonly question: Kind;
  readonly number: number;
  readonly responses: readonly string[];
  readonly problems: readonly (string | null)[];
  readonly isMarked: boolean;
  /** Whether the question earns no points. */
  readonly isPractice?: true;
  readonly onChange: (responses: readonly string[]) => void;
}

type BodyProps<Kind> = QuestionProps<Kind> & {
  readonly proofLinks: readonly (string | undefined)[];
};

const ExerciseBody = (props: BodyProps<ExerciseQuestion>) => {
  const { isMarked, number, onChange, problems, proofLinks, question } = props;
  const { fields } = question.exercise;
  const responses = fields.map((_, index) => props.responses[index] ?? '');
  return (
    <div className={exercise['exercise']}>
      <ExerciseGivenFacts {...question.exercise} />
      <div className={exercise['form']}>
        {fields.map((field, index) => (
          <ExerciseQuestionField
            key={field.label}
            field={field}
            name={`question-${number}-${index}`}
            response={responses[index] ?? ''}
            isMarked={isMarked}
            problem={problems[index]}
            proofLink={proofLinks[index]}
            onChange={(response) => onChange(responses.with(index, response))}
          />
        ))}
        {isMarked && <a href={workedExampleAddress(question.source)}>Worked example</a>}
      </div>
    </div>
  );
};

const ChoiceBody = (props: BodyProps<ChoiceQuestion>) => {
  const { isMarked, number, onChange, problems, proofLinks, question, responses } = props;
  const chosen = question.options.find(({ text }) => text === responses[0]);
  const problemId = useId();
  const right = question.options.find(({ isCorrect }) => isCorrect);
  return (
    <fieldset className={styles['prose']}>
      <legend>
        <InlineMarkdown text={question.question} />
      </legend>
      {question.listing && <PseudocodeListing part={question.listing} />}
      {question.rule === null && !isMarked && (
        <a href={question.textAddress}>Open the section that this question refers to</a>
      )}
      {question.options.map((option) => (
        <label key={option.text} className={exercise['option']}>
          <input
            type="radio"
            name={`question-${number}-0`}
            disabled={isMarked}
            aria-describedby={problems[0] ? problemId : undefined}
            checked={option === chosen}
            onChange={() => onChange([option.text])}
          />
          <span>
            <InlineMarkdown text={option.text} />
          </span>
        </label>
      ))}
      {problems[0] && (
        <p id={problemId} className={frame['problem']}>
          {problems[0]}
        </p>
      )}
      {isMarked && right && (
        <p className={exercise['feedback']} data-correct={chosen === right}>
          <b>{chosen === right ? 'Correct.' : chosen ? 'Not quite.' : 'Not answered.'}</b>{' '}
          <InlineMarkdown text={chosen?.feedback ?? ''} />{' '}
          {chosen !== right && (
            <>
              <b>
                The answer is “<InlineMarkdown text={right.text} />
                ”.
              </b>{' '}
              <InlineMarkdown text={right.feedback} />{' '}
            </>
          )}
          <a href={proofLinks[0] ?? question.textAddress}>
            {proofLinks[0] === undefined ? 'Open the chapter' : 'Open a run without this rule'}
          </a>
        </p>
      )}
    </fieldset>
  );
};

/** One question of a quiz and, once it is marked, its feedback. */
export const QuestionView = (props: QuestionProps) => {
  const { isMarked, isPractice, number, question } = props;
  const { value: proofLinks = [] } = useAsync(
    useCallback(async () => (isMarked ? loadAnswerRunLinks(question) : []), [isMarked, question]),
  );
  return (
    <section className={styles['question']} aria-label={`Question ${number}`}>
      <h2>
        Question {number}{' '}
        <small className={frame['note']}>
          {isPractice ? 'Not marked' : formatCount(pointsOf(question), 'point')}
        </small>
      </h2>
      {question.kind === 'exercise' ? (
        <ExerciseBody {...props} question={question} proofLinks={proofLinks} />
      ) : (
        <ChoiceBody {...props} question={question} proofLinks={proofLinks} />
      )}
    </section>
  );
};
