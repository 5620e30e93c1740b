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
import { useIncrementalEventRead } from '../../../common/use-history.ts';
import { useShownRun } from '../../../common/use-shown-run.ts';
import { diagramFooterOf } from '../describe.ts';
import { withoutBoxesAndOmissions } from './columns.ts';
import { IncrementalDiagramBuilder } from './follower.ts';
import styles from './LiveDiagram.module.css';
import { ScrollingRunDiagram } from './ScrollingRunDiagram.tsx';

const Diagram = ({ run }: { readonly run: Run }) => {
  const session = useContextSession();
  const isAsking = useIsQuestionOpen();
  const isPair = useSession(({ companion }) => companion !== null);
  const hasQuestions = useHasQuestions();
  const mayAsk = useItemQuestion() !== undefined || hasQuestions || isPair;
  const isPaused = useSession(({ mode }) => mode === 'paused');
  const follower = useMemo(() => new IncrementalDiagramBuilder(run, !mayAsk), [run, mayAsk]);
  const isCurrent = useIncrementalEventRead(
    (most) => most > 0 && follower.step(),
    isPaused ? FRAME_BUDGET_MILLIS : undefined,
  );
  usePending(isPaused && !isCurrent);
  const { diagram: built, hasEarlier } = follower;
  const diagram = useMemo(
    () => (built && isAsking ? withoutBoxesAndOmissions(built) : built),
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
      <ScrollingRunDiagram
        diagram={diagram}
        current={diagram.columns.findLastIndex(({ event }) => event < run.eventCount)}
      />
      <p className={styles['footer']}>
        {hasEarlier && (
          <Button variant="link" onClick={() => session.seekToEvent(diagram.firstEvent)}>
            Earlier messages
          </Button>
        )}{' '}
        {diagramFooterOf(diagram)}
      </p>
    </div>
  );
};

/**
 * The message diagram in Whole run, which follows the run. If the story may ask a question, the diagram never shows
 * events after the current moment, even after a rewind.
 */
export const LiveDiagram = () => {
  const run = useShownRun();
  return run && <Diagram run={run} />;
};
