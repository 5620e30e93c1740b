import { useContextSession } from '../../../../session/store.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { SentenceWithValues } from '../../../common/SentenceWithValues.tsx';
import styles from './EventLink.module.css';

interface EventLinkProps {
  readonly run: Run;
  readonly index: number;
  readonly text: string;
}

/** A link to an event, or plain text if the run has no such event. */
export const EventLink = ({ run, index, text }: EventLinkProps) => {
  const session = useContextSession();
  return run.events.atMicrosOf(index) === undefined ? (
    text
  ) : (
    <Button
      variant="link"
      className={styles['wrapping'] ?? ''}
      onClick={() => session.select({ kind: 'event', index })}
    >
      <SentenceWithValues text={text} />
    </Button>
  );
};
