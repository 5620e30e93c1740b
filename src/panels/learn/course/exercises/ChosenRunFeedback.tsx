import { useCallback, useMemo } from 'react';
import { type ExerciseField, playResponse } from '../../../../course/exercises/exercise.ts';
import { proofAddresses } from '../../../../course/exercises/proof.ts';
import { useAsync } from '../../../common/use-async.ts';
import styles from './Exercise.module.css';

interface ChosenRunFeedbackProps {
  readonly field: ExerciseField;
  readonly response: string;
  /** The link to the run of the model answer. */
  readonly proofLink: string | undefined;
}

/**
 * The feedback on an answer that is checked by simulating it. It says what happened in the student's run, and links to
 * that run.
 */
export const ChosenRunFeedback = ({ field, proofLink, response }: ChosenRunFeedbackProps) => {
  const attempt = useMemo(() => playResponse(field, response), [field, response]);
  const { value: [ownLink] = [] } = useAsync(
    useCallback(
      () =>
        proofAddresses(
          attempt ? [{ ...field, proof: attempt.proof, explanation: attempt.text }] : [],
        ),
      [attempt, field],
    ),
  );
  const isRight = attempt?.isCorrect ?? false;
  return (
    <p className={styles['feedback']} data-correct={isRight}>
      <b>{isRight ? 'Correct.' : attempt ? 'Not quite.' : 'Not answered.'}</b> {attempt?.text}{' '}
      {field.explanation} {ownLink && <a href={ownLink}>Open your run</a>}
      {!isRight && (
        <>
          <br />
          One answer is “{field.answer}”. <a href={proofLink}>Open that run</a>
        </>
      )}
    </p>
  );
};
