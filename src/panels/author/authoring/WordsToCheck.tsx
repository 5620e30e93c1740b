import type { ReactNode } from 'react';
import { describeStopsToCheck, needsCheck } from '../../../session/corrections/stops-to-check.ts';
import { session, useSession } from '../../../session/store.ts';
import type { Caption } from '../../../sim/scenario/scenario.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './WordsToCheck.module.css';

/** Names the stops whose words an edit may have made false. Shows its children if there is none. */
export const WordsToCheck = ({ children }: { readonly children?: ReactNode }) => {
  const text = useSession(describeStopsToCheck);
  if (text === null) return children;
  return (
    <p className={styles['notice']}>
      <span data-spoken>{text}</span>
      <Button onClick={() => session.store.getState().ownWords?.accept()}>Mark as checked</Button>
    </p>
  );
};

/** Marks the row of such a stop. */
export const CheckTag = ({ captions }: { readonly captions: readonly Caption[] }) =>
  useSession(({ ownWords }) => captions.some((each) => needsCheck(ownWords, each))) && (
    <>
      <mark className={styles['tag']}>Check</mark>{' '}
    </>
  );
