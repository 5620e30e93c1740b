import { type MouseEventHandler, useMemo, useState } from 'react';
import { formatOperationAsTask } from '../../../narration/text.ts';
import { describeClientWait, type RequestWaitBreakdown } from '../../../narration/waits.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { useIsQuestionOpen } from '../../../session/story/use-is-question-open.ts';
import { shownWaitOf, waitColourOf } from '../../../session/view/shown-wait.ts';
import { LATEST_WAIT_TAB } from '../../../session/view/wait-tab.ts';
import { Button } from '../../../ui/Button.tsx';
import { cssColour } from '../../../ui/epoch.ts';
import { figureHandlersFor } from '../../common/figure-handlers.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { valueColoursOf } from '../../run/caption/mention-colours.ts';
import { RequestWaitDiagram } from './RequestWaitDiagram.tsx';
import { RequestWaitSummary } from './RequestWaitSummary.tsx';
import styles from './Wait.module.css';
import { waitAxisOf } from './wait-axis.ts';

const Explanation = ({
  isSpoken,
  isText,
  wait,
}: {
  readonly isSpoken: boolean;
  readonly isText: boolean;
  readonly wait: RequestWaitBreakdown;
}) => {
  const session = useContextSession();
  const colour = useSession((state) => cssColour(waitColourOf(state, wait), valueColoursOf(state)));
  const axis = useMemo(() => waitAxisOf([wait]), [wait]);
  const handlers = useMemo(() => figureHandlersFor(session), [session]);
  return (
    <>
      <RequestWaitDiagram
        wait={wait}
        axis={axis}
        colour={colour}
        isText={isText}
        handlers={handlers}
      />
      <RequestWaitSummary wait={wait} colour={colour} isSpoken={isSpoken} />
    </>
  );
};

/**
 * Shows what one request waited for, in place of the Messages tab's diagram. The content is hidden while a story's
 * question is open.
 */
export const RequestWaitView = ({ onClose }: { readonly onClose?: MouseEventHandler }) => {
  const session = useContextSession();
  const [isText, setIsText] = useState(false);
  const isAsking = useIsQuestionOpen();
  const isSeeking = useSession(({ pendingSeek }) => pendingSeek !== null);
  // While paused, re-render whenever the time changes, because a pending request's wait grows even between events.
  useSession(({ mode, run }) => mode === 'paused' && run?.nowMicros);
  const wait = isAsking ? null : shownWaitOf(session.store.getState());
  // During playback, screen readers hear only a finished wait that the user chose. A running count or a stream of
  // requests would drown out the captions.
  const isPaused = useSession(({ mode }) => mode === 'paused');
  const followsLatest = useSession(({ sideView }) => sideView === LATEST_WAIT_TAB);
  const isSpoken = wait !== null && (isPaused || (!followsLatest && wait.status !== 'waiting'));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <section className={styles['view']} aria-label="What the client waited for" tabIndex={0}>
      <div className={styles['header']}>
        <h2
          data-spoken={isSpoken || undefined}
          data-tip={
            wait ? `The request to ${formatOperationAsTask(wait.request.operation)}` : undefined
          }
        >
          <SentenceWithValues
            text={wait ? describeClientWait(wait).title : 'What the client waited for'}
          />
        </h2>
        <Button variant="link" disabled={wait === null} onClick={() => setIsText(!isText)}>
          {isText ? 'As picture' : 'As text'}
        </Button>
        {onClose && (
          <Button variant="link" tip="All recent messages in order, not to scale" onClick={onClose}>
            By step
          </Button>
        )}
      </div>
      {wait && <Explanation wait={wait} isSpoken={isSpoken} isText={isText} />}
      {!wait && !isSeeking && (
        <p>
          {isAsking
            ? 'This is hidden while the question is open.'
            : 'The request has not been sent at this point of the run.'}
        </p>
      )}
    </section>
  );
};
