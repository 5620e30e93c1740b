import { useState } from 'react';
import { COURSE_HOME } from '../../../course/built-in-address.ts';
import { STALE_VISIT_WARNING, useScormAttempt } from '../../../session/course/scorm-attempt.ts';
import { reopenScormActivity } from '../../../session/course/scorm-page.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { CrossIcon } from '../../../ui/icons.tsx';
import styles from './CourseStrip.module.css';

const ReopenDialog = () => {
  const [isOpen, setOpen] = useState(true);
  const close = (): void => setOpen(false);
  const foot = (
    <>
      <Button large onClick={close}>
        Not now
      </Button>
      <Button large variant="accent" onClick={reopenScormActivity}>
        Reopen
      </Button>
    </>
  );
  return (
    isOpen && (
      <Dialog narrow title="Reopen the activity" foot={foot} onClose={close}>
        <p>{STALE_VISIT_WARNING}</p>
      </Dialog>
    )
  );
};

const LocalWorkStrip = ({ titles }: { readonly titles: string }) => {
  const [isOpen, setOpen] = useState(true);
  return (
    isOpen && (
      <div className={styles['strip']} role="status">
        <a href={COURSE_HOME}>Not sent to your other devices: {titles}</a>
        <button type="button" aria-label="Dismiss" onClick={() => setOpen(false)}>
          <CrossIcon />
        </button>
      </div>
    )
  );
};

/**
 * The notices on every page of a SCORM package. One asks the student to reopen the activity if this visit was idle so
 * long that it has stopped saving. The other names the work that is stored only in this browser.
 */
export const ScormAttemptNotices = () => {
  const isStale = useScormAttempt(({ attempt }) => attempt?.isStale);
  const titles = useScormAttempt(({ attempt }) => attempt?.omittedTitles?.join(', '));
  return (
    <>
      {isStale && <ReopenDialog />}
      {titles && <LocalWorkStrip key={titles} titles={titles} />}
    </>
  );
};
