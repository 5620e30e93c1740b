import { useMemo, useState } from 'react';
import { listUnhandledEvents } from '../../../../kit/diagnosis/trial.ts';
import { useIsPresentedOrEmbedded } from '../../../../session/page/layout.ts';
import type { Protocol } from '../../../../sim/protocol/protocol.ts';
import { Button } from '../../../../ui/Button.tsx';
import styles from './StepStrip.module.css';

/**
 * A notice that names the messages and timers that no state handles. Receiving one changes nothing, so Next and Play
 * would skip that step and the user would not notice.
 */
export const UnhandledEvents = ({ protocol }: { readonly protocol: Protocol }) => {
  const text = useMemo(() => listUnhandledEvents(protocol).join(' '), [protocol]);
  const [dismissed, setDismissed] = useState('');
  const hasAudience = useIsPresentedOrEmbedded();
  if (text === '' || text === dismissed || hasAudience) return null;
  return (
    <p className={styles['unhandled']}>
      <span data-spoken>{text}</span>{' '}
      <Button variant="link" onClick={() => setDismissed(text)}>
        Dismiss
      </Button>
    </p>
  );
};
