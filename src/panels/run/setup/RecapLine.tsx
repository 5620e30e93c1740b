import { isSetupEntry } from '../../../narration/setup.ts';
import { formatQuestion, questionOf } from '../../../narration/what-if.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { useOwnSession, useSession } from '../../../session/store.ts';
import styles from './SetupChangeLine.module.css';

/** The line below the caption that tells a link's reader what its author did. A slide or an embedding page has its own words. */
export const RecapLine = () => {
  const own = useOwnSession();
  const recap = useSession((state) => state.recap);
  const isFramed = usePageLayout(({ isEmbedded, isPresenting }) => isEmbedded || isPresenting);
  if (recap === null || isFramed) return null;
  const { scenario, steps } = recap;
  const question = questionOf(scenario);
  const rewind = (): void => {
    own.pause();
    own.seekTo(scenario.script.find((each) => !isSetupEntry(each))?.atMicros ?? 0);
  };
  return (
    <p className={styles['line']} data-unspoken>
      <b>{question && question.id === undefined ? formatQuestion(question) : 'In this run:'}</b>{' '}
      {steps
        .map((step, index) => (steps.length > 1 ? `(${index + 1})\u00a0${step}` : step))
        .join(' ')}{' '}
      <span className={styles['actions']}>
        <button type="button" onClick={rewind}>
          Go to the first action
        </button>
        <button type="button" onClick={() => own.store.setState({ recap: null })}>
          Hide
        </button>
      </span>
    </p>
  );
};
