import { useId } from 'react';
import { type ExerciseField, isCorrect } from '../../../../course/exercises/exercise.ts';
import { joinBoxes, parseNumbers, splitBoxes } from '../../../../course/exercises/notation.ts';
import { lazyComponent } from '../../../../ui/lazy-component.tsx';
import frame from '../Frame.module.css';
import { ChosenRunFeedback } from './ChosenRunFeedback.tsx';
import styles from './Exercise.module.css';

const AnswerWait = lazyComponent(
  async () => (await import('./AnswerWaitDiagram.tsx')).AnswerWaitDiagram,
);

interface InputProps {
  readonly field: ExerciseField;
  readonly name: string;
  readonly response: string;
  readonly disabled: boolean;
  readonly 'aria-describedby': string | undefined;
  readonly onChange: (response: string) => void;
}

const Boxes = ({ field: { quantities = [] }, response, onChange, ...input }: InputProps) => {
  const texts = splitBoxes(response, quantities.length);
  return (
    <div className={styles['boxes']}>
      {quantities.map((quantity, index) => (
        <label key={quantity} className={frame['field']}>
          {quantity}
          <input
            {...input}
            autoComplete="off"
            inputMode="numeric"
            maxLength={80}
            value={texts[index]}
            onChange={({ target }) => onChange(joinBoxes(texts.with(index, target.value)))}
          />
        </label>
      ))}
    </div>
  );
};

const Input = ({ field, response, onChange, ...input }: InputProps) =>
  field.options.length === 0 ? (
    <input
      {...input}
      className={frame['input']}
      aria-label={field.label}
      autoComplete="off"
      // Uses the number pad only for a single number, because a phone's number pad has no comma or space.
      inputMode={parseNumbers(field.answer)?.length === 1 ? 'numeric' : 'text'}
      placeholder={field.answer.includes(',') ? 'Numbers, separated by commas' : undefined}
      maxLength={240}
      value={response}
      onChange={({ target }) => onChange(target.value)}
    />
  ) : (
    <div className={frame['row']}>
      {field.options.map((option) => (
        <label key={option} className={styles['option']}>
          <input
            {...input}
            type="radio"
            checked={response === option}
            onChange={() => onChange(option)}
          />
          {option}
        </label>
      ))}
    </div>
  );

interface ExerciseQuestionFieldProps extends Omit<InputProps, 'disabled' | 'aria-describedby'> {
  readonly isMarked: boolean;
  readonly problem: string | null | undefined;
  readonly proofLink: string | undefined;
}

/** One question of an exercise and, once it is marked, its feedback. */
export const ExerciseQuestionField = ({
  isMarked,
  problem,
  proofLink,
  ...input
}: ExerciseQuestionFieldProps) => {
  const { field, response } = input;
  const isRight = !field.task && isCorrect(field, response);
  const Control = field.quantities === undefined ? Input : Boxes;
  const verdict = response.trim() === '' ? 'Not answered' : 'Not quite';
  const problemId = useId();
  return (
    <fieldset>
      <legend>{field.label}</legend>
      <Control {...input} disabled={isMarked} aria-describedby={problem ? problemId : undefined} />
      {/* This has no alert role, because a blank form would announce many problems at once. The focus goes to the first invalid field instead. */}
      {problem && (
        <p id={problemId} className={frame['problem']}>
          {problem}
        </p>
      )}
      {isMarked && field.task && (
        <ChosenRunFeedback field={field} response={response} proofLink={proofLink} />
      )}
      {isMarked && !field.task && (
        <p className={styles['feedback']} data-correct={isRight}>
          <b>{isRight ? 'Correct.' : `${verdict}: the answer is “${field.answer}”.`}</b>{' '}
          {field.explanation} {proofLink !== undefined && <a href={proofLink}>Open the run</a>}
        </p>
      )}
      {isMarked && field.wait && <AnswerWait wait={field.wait} />}
    </fieldset>
  );
};
