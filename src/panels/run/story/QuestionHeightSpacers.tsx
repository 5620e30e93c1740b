import { useItemQuestion } from '../../../session/lecture/item-question.ts';
import { useSession } from '../../../session/store.ts';
import type { Prediction } from '../../../sim/scenario/scenario.ts';
import styles from './QuestionStrip.module.css';

/**
 * Matches "Correct" or "Not quite" at the start of an author's feedback. It is removed, because the page already shows
 * that verdict.
 */
export const LEADING_VERDICT_PATTERN = /^(Correct|Not quite)[.:!] */;

const longest = (texts: readonly string[]): string =>
  texts.reduce((most, text) => (text.length > most.length ? text : most), '');

const QuestionSpacer = ({ ask }: { readonly ask: Prediction }) => (
  <div className={styles['part']}>
    <div className={styles['heading']}>
      <span className={styles['question']} data-text={ask.question} />
    </div>
    <div className={styles['options']}>
      {ask.options.map(({ text }) => (
        <span key={text} className={styles['option']}>
          <span className={styles['key']} data-text="A" />
          <span data-text={text} />
        </span>
      ))}
    </div>
  </div>
);

const FeedbackSpacer = ({ ask: { options, question } }: { readonly ask: Prediction }) => (
  <div className={styles['part']} data-right>
    <strong data-text="Not quite. " />
    <span
      data-text={longest(
        options.map(
          ({ reply, text }) =>
            `You chose “${text}”. ${reply.replace(LEADING_VERDICT_PATTERN, '')} `,
        ),
      )}
    />
    <span className={styles['recap']} data-text={`${question} `} />
    <b data-text={`Answer: ${longest(options.map(({ text }) => text))}`} />
  </div>
);

/**
 * Renders invisible copies of every question and its feedback in a story, so that the question area is as tall as the
 * longest. Their text is drawn by CSS from `data-text`, so that searches and screen readers do not find it.
 */
export const QuestionHeightSpacers = () => {
  const question = useItemQuestion();
  const captions = useSession(({ run }) => run?.scenario.captions);
  const afterwards = useSession(({ run }) => run?.scenario.afterwards);
  const asks = captions?.map(({ ask }) => ask) ?? [question?.ask];
  return [...asks, undefined].map((ask, index) => {
    const previous = asks[index - 1];
    return (
      (ask ?? previous) && (
        <div
          key={`${previous?.question} ${ask?.question}`}
          className={`${styles['strip']} ${styles['spacer']}`}
        >
          {previous && <FeedbackSpacer ask={previous} />}
          {ask && <QuestionSpacer ask={ask} />}
          {captions && index >= captions.length - (afterwards === undefined ? 1 : 0) && (
            <div className={styles['heading']} />
          )}
        </div>
      )
    );
  });
};
