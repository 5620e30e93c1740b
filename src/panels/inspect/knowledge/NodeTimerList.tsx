import { timerName } from '../../../narration/waits.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { formatDuration } from '../../../session/text/format.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { NodeView } from '../../../sim/protocol/world-view.ts';
import { isManualWait } from '../../../sim/scenario/manual-timeouts.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './Knowledge.module.css';

/**
 * Formats the time until a timer fires, or " is due" if none is left. A paused server's timer can be overdue, and fires
 * when the server resumes.
 */
const formatTimeLeft = (leftMicros: Micros): string =>
  leftMicros > 0 ? ` in ${formatDuration(leftMicros)}` : ' is due';

/**
 * Lists a node's running timers. The time left is shown only while paused: during playback it would flicker, and the
 * ring around the node on the stage shows it.
 */
export const NodeTimerList = ({
  node,
  nowMicros,
  names,
}: {
  readonly node: NodeView;
  readonly nowMicros: Micros;
  readonly names?: ReadonlyMap<string, string> | undefined;
}) => {
  const session = useContextSession();
  const isPaused = useSession(({ mode }) => mode === 'paused');
  if (node.timers.length === 0) return <span className={styles['quiet']}>none</span>;
  return node.timers
    .toSorted((one, other) => one.name.localeCompare(other.name))
    .map(({ firesAtMicros, name, setAtMicros }) => {
      const timer = { node: node.id, timer: name };
      const label = names?.get(name) ?? timerName(timer);
      return (
        <p key={name}>
          <span>
            {label}
            {isPaused &&
              !isManualWait(firesAtMicros - setAtMicros) &&
              formatTimeLeft(firesAtMicros - nowMicros)}
          </span>
          {node.kind === 'server' && session.limits === null && (
            <Button
              variant="link"
              aria-label={`Fire ${label}`}
              disabled={node.status !== 'up'}
              onClick={() => session.intervene({ kind: 'fireTimer', ...timer })}
            >
              Fire
            </Button>
          )}
        </p>
      );
    });
};
