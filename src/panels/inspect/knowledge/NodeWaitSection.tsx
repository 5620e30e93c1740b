import {
  explainWaitWithGlobalFacts,
  locallyKnownWaitOf,
  watchedPeersOf,
} from '../../../narration/local.ts';
import { pauseAndShowCaption } from '../../../session/branches/tell-in-caption.ts';
import { lastHeardOf } from '../../../session/history/last-heard.ts';
import { useContextSession } from '../../../session/store.ts';
import { useIsNearQuestion } from '../../../session/story/use-is-near-question.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { NodeView } from '../../../sim/protocol/world-view.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import styles from './Knowledge.module.css';
import { NodeTimerList } from './NodeTimerList.tsx';

const HEARD_TIP =
  'Not a variable: the time on this node’s clock since a message last arrived from that server';

interface Props {
  readonly run: Run;
  readonly node: NodeView;
  /**
   * The peers that are columns of the variables table above. If there are any, that table has its own "Last heard" row,
   * so this component omits it.
   */
  readonly columns?: readonly NodeId[] | undefined;
  readonly timerNames?: ReadonlyMap<string, string>;
}

/**
 * Shows a node's timers, what it is waiting for, and when it last heard from its peers. The Why? button answers in the
 * caption, because the real cause needs knowledge of the whole cluster, which a node's panel does not use.
 */
export const NodeWaitSection = ({ run, node, columns = [], timerNames }: Props) => {
  const session = useContextSession();
  const isNearQuestion = useIsNearQuestion();
  const { id, status } = node;
  if (status === 'down' || status === 'removed') return null;
  const wait = locallyKnownWaitOf(run, id);
  const heard = columns.length > 0 ? null : lastHeardOf(run, id, watchedPeersOf(run, id));
  return (
    <dl className={styles['rows']}>
      <div>
        <dt>Timers</dt>
        <dd>
          <NodeTimerList names={timerNames} node={node} nowMicros={run.nowMicros} />
        </dd>
      </div>
      {wait && (
        <div>
          <dt>Waiting</dt>
          <dd>
            <p>
              <span>
                <SentenceWithValues text={wait.statement} />
              </span>
              {!isNearQuestion && (
                <Button
                  variant="link"
                  onClick={() =>
                    pauseAndShowCaption(session, explainWaitWithGlobalFacts(run, id, wait))
                  }
                >
                  Why?
                </Button>
              )}
            </p>
          </dd>
        </div>
      )}
      {heard && (
        <div>
          <dt data-tip={HEARD_TIP}>Last heard</dt>
          <dd className={styles['quiet']}>{heard.summary}</dd>
        </div>
      )}
    </dl>
  );
};
