import {
  dismissStoppedSeek,
  resumableSeek,
  resumeSeek,
} from '../../../session/playback/stopped-seek.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { formatTime } from '../../../session/text/format.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './StoppedSeekNotice.module.css';

/** Says where a long seek was stopped, and offers to continue it. */
export const StoppedSeekNotice = () => {
  const stopped = useSession(resumableSeek);
  if (stopped === null) return null;
  return (
    <div className={styles['note']} role="group" aria-label="Stopped simulation">
      <p>{stopped.text}</p>
      <Button variant="link" onClick={() => resumeSeek(pageSession)}>
        Continue to {formatTime(stopped.goal.atMicros)}
      </Button>
      <Button variant="link" onClick={() => dismissStoppedSeek(pageSession)}>
        Dismiss
      </Button>
    </div>
  );
};
