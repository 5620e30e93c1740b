import type { ReactNode } from 'react';
import { type StoreApi, useStore } from 'zustand';
import { formatShortcut } from '../../../text/shortcut.ts';
import { CANCEL } from '../../../text/standard-shortcuts.ts';
import { Button } from '../../../ui/Button.tsx';
import type { StalledDownload } from './stalls.ts';
import styles from './UpdateNotice.module.css';
import type { UpdateStatus } from './updates.ts';

const MESSAGES: Readonly<Record<NonNullable<UpdateStatus>, string>> = {
  outdated: 'There is a new version of Quorate.',
  'missing-file':
    'Part of Quorate failed to load. Check your connection, then reload. Your run is kept.',
  sandboxed:
    'This frame cannot check properties or search. Add allow-same-origin to its sandbox attribute.',
};

const Note = ({ children, text }: { readonly children: ReactNode; readonly text: string }) => (
  <section className={styles['note']} aria-label="Page status" role="status" data-page-status>
    <p>{text}</p>
    {children}
  </section>
);

interface UpdateNoticeProps {
  readonly updates: StoreApi<UpdateStatus>;
  readonly stalls: StoreApi<StalledDownload | null>;
}

/**
 * A notice about a new version of Quorate, or about a download that has failed or stalled. This component is bundled in
 * the first chunk, because later chunks may be the ones that are missing.
 */
export const UpdateNotice = ({ stalls, updates }: UpdateNoticeProps) => {
  const status = useStore(updates);
  const stall = useStore(stalls);
  if (stall !== null)
    return (
      <Note text="Still loading. Your connection may be slow.">
        <Button
          onClick={stall.giveUp}
        >{`${stall.leadsBack ? 'Go back' : 'Close'} (${formatShortcut(CANCEL)})`}</Button>
      </Note>
    );
  if (status === null) return null;
  return (
    <Note text={MESSAGES[status]}>
      {status !== 'sandboxed' && (
        <Button variant="accent" onClick={() => location.reload()}>
          Reload
        </Button>
      )}
      <Button onClick={() => updates.setState(null)}>Dismiss</Button>
    </Note>
  );
};
