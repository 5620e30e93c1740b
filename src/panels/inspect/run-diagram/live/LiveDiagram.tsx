import { useMemo } from 'react';
import { useItemQuestion } from '../../../../session/lecture/item-question.ts';
import { FRAME_BUDGET_MILLIS } from '../../../../session/playback/advance.ts';
import { useContextSession, useSession } from '../../../../session/store.ts';
import {
  useHasQuestions,
  useIsQuestionOpen,
} from '../../../../session/story/use-is-question-open.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { usePending } from '../../../../ui/pending.ts';
import { useIncrementalRead } from '../../../common/use-history.ts';
import { useShownRun } from '../../../common/use-shown-run.ts';
import { footerOf } from '../describe.ts';
import { withoutConclusions } from './columns.ts';
import { DiagramFollower } from './follower.ts';
import styles from './LiveDiagram.module.css';
import { ScrollingRow } from './ScrollingRow.tsx';

const Diagram = ({ run }: { readonly run: Run }) => {
  const session = useContextSession();
  const isAsking = useIsQuestionOpen();
  const isPair = useSession(({ companion }) => companion !== null);
  const hasQuestions = useHasQuestions();
  const mayAsk = useItemQuestion() !== undefined || hasQuestions || isPair;
  const isPaused = useSession(({ mode }) => mode === 'paused');
  const follower = useMemo(() => new DiagramFollower(run, !mayAsk), [run, mayAsk]);
  const isCurrent = useIncrementalRead(
    (most) => most > 0 && follower.step(),
    isPaused ? FRAME_BUDGET_MILLIS : undefined,
  );
  usePending(isPaused && !isCurrent);
  const { diagram: built, hasEarlier } = follower;
  const diagram = useMemo(
    () => (built && isAsking ? withoutConclusions(built) : built),
    [built, isAsking],
  );
  if (!diagram?.columns.length)
    return (
      <p className={styles['footer']}>
        {diagram ? 'No messages yet. Send a request, or press Play.' : 'Drawing…'}
      </p>
    );
  return (
    <div className={styles['diagram']}>
      <ScrollingRow
        diagram={diagram}
        current={diagram.columns.findLastIndex(({ event }) => event < run.eventCount)}
      />
      <p className={styles['footer']}>
        {hasEarlier && (
          <Button variant="link" onClick={() => session.seekToEvent(diagram.firstEvent)}>
            Earlier messages
          </Button>
        )}{' '}
        {footerOf(diagram)}
      </p>
    </div>
  );
};

/** The message diagram, which follows the run. Where a question may come, it never shows a later moment. */
export const LiveDiagram = () => {
  const run = useShownRun();
  return run && <Diagram run={run} />;
};
