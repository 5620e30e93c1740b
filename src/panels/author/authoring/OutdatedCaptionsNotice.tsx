import type { ReactNode } from 'react';
import {
  describeOutdatedCaptions,
  mayCaptionBeOutdated,
} from '../../../session/corrections/stops-to-check.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import type { Caption } from '../../../sim/scenario/scenario.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './OutdatedCaptionsNotice.module.css';

/**
 * A notice that names the stops whose captions an edit of the run may have made false. If there are none, it shows its
 * children instead.
 */
export const OutdatedCaptionsNotice = ({ children }: { readonly children?: ReactNode }) => {
  const text = useSession(describeOutdatedCaptions);
  if (text === null) return children;
  return (
    <p className={styles['notice']}>
      <span data-spoken>{text}</span>
      <Button onClick={() => pageSession.store.getState().ownWords?.accept()}>
        Mark as checked
      </Button>
    </p>
  );
};

/** A "Check" tag for a stop's row, shown if an edit of the run may have made one of these captions false. */
export const OutdatedCaptionTag = ({ captions }: { readonly captions: readonly Caption[] }) =>
  useSession(({ ownWords }) => captions.some((each) => mayCaptionBeOutdated(ownWords, each))) && (
    <>
      <mark className={styles['tag']}>Check</mark>{' '}
    </>
  );
