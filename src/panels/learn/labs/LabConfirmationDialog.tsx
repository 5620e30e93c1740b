import { useRef } from 'react';
import { useStore } from 'zustand';
import { restoredCodeOf } from '../../../session/labs/course-work.ts';
import type { LabSession } from '../../../session/labs/lab-session.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import styles from './LabPage.module.css';

const SANDBOX = 'It runs in a sandbox, with no access to this page, your files or the network.';

const QUESTIONS = {
  link: {
    title: 'Run the code in this link?',
    text: `${SANDBOX} Your own draft stays as it is.`,
    yes: 'Run this code',
    no: 'Open my draft',
  },
  file: {
    title: 'Run the code in this file?',
    text: `${SANDBOX} It becomes your code for this lab, and your present code can be restored.`,
    yes: 'Run this code',
    no: 'Open my draft',
  },
  restored: {
    title: 'Open the code from your saved progress?',
    text: `It differs from the code on this device, which can be restored. ${SANDBOX}`,
    yes: 'Open and run it',
    no: 'Open my draft',
  },
  judge: {
    title: 'Run this lab’s judge?',
    text: `This lab came from a file or link, and its judge is code. ${SANDBOX}`,
    yes: 'Run the judge',
    no: 'Cancel',
  },
  reset: {
    title: 'Go back to the starter code?',
    text: 'Your present code can be restored.',
    yes: 'Reset my code',
    no: 'Cancel',
  },
} as const;

const Listing = ({ title, text }: { readonly title: string; readonly text: string }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: a text that scrolls must be reachable by keyboard
  <section aria-label={title} className={styles['listing']} tabIndex={0}>
    <h3>{title}</h3>
    <pre translate="no">{text}</pre>
  </section>
);

/** Asks before code from elsewhere runs, and before a draft is replaced. */
export const LabConfirmationDialog = ({ session }: { readonly session: LabSession }) => {
  const question = useStore(session.store, (state) => state.question);
  const refuse = useRef<HTMLButtonElement>(null);
  if (question === null) return null;
  const { lab, source = '' } = session.link;
  const origin = source === restoredCodeOf(session.lab) ? 'restored' : 'file';
  const { title, text, yes, no } =
    QUESTIONS[question === 'link' && session.isOwnCode ? origin : question];
  const runsCode = question === 'link' || question === 'judge';
  return (
    <Dialog
      title={title}
      narrow={!runsCode}
      initialFocus={refuse}
      onClose={() => session.answer(false)}
      foot={
        <>
          <Button ref={refuse} large onClick={() => session.answer(false)}>
            {no}
          </Button>
          <Button large variant="accent" onClick={() => session.answer(true)}>
            {yes}
          </Button>
        </>
      }
    >
      <p>{text}</p>
      {question === 'link' && <Listing title="The code" text={source} />}
      {runsCode && typeof lab !== 'string' && (
        <Listing title="The lab file, with its judge" text={lab.markdown} />
      )}
    </Dialog>
  );
};
