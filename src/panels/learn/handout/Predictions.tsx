import type { PrintedPrediction } from '../../../session/lecture/last-run.ts';
import { optionLetter } from '../../../session/story/printed-story.ts';
import { Prose } from '../../common/Prose.tsx';
import styles from './Handout.module.css';

interface PredictionsProps {
  readonly predictions: readonly PrintedPrediction[];
}

/** A run's questions with their options, which go before its picture. */
export const Questions = ({ predictions }: PredictionsProps) =>
  predictions.map(({ number, options, question, situation }) => (
    <div key={number} className={styles['question']} data-question>
      {situation !== '' && (
        <p>
          <Prose text={situation} />
        </p>
      )}
      <p>
        <b>
          Question{predictions.length > 1 && ` ${number}`}. {question}
        </b>
      </p>
      <ol>
        {options.map((option, index) => (
          <li key={optionLetter(index)}>
            <b>{optionLetter(index)}.</b> {option}
          </li>
        ))}
      </ol>
    </div>
  ));

/** The answers to those questions, which go after the picture. */
export const Answers = ({ predictions }: PredictionsProps) =>
  predictions.map(({ answer, explanation, number }) => (
    <div key={number} className={styles['answer']} data-answer>
      <p>
        <b>Answer{predictions.length > 1 && ` ${number}`}:</b> {answer}
      </p>
      {explanation !== '' && <p>{explanation}</p>}
    </div>
  ));
