import { useEffect, useState } from 'react';
import { isLookaheadPending } from '../../../narration/index.ts';
import { pageSession } from '../../../session/store.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { readSpokenPageText } from './read-page.ts';
import {
  announcementFor,
  EMPTY_SPOKEN_PAGE,
  type SpokenPageText,
  withEarlierHints,
} from './speech.ts';

/** Text is spoken once it has been shown for this long, so that a caption and its question come together. */
const SETTLE_MILLIS = 150;

/** A busy screen reader loses a message that is replaced sooner than this. */
const HOLD_MILLIS = 700;

/** The announcement of a playing run changes all the time, but is never spoken. */
const signatureOf = ({ parts, announcement, mode }: SpokenPageText): string =>
  [mode === 'playing' ? '' : announcement, ...parts.map(({ text }) => text)].join('\n');

/** Calls `speak` whenever the page settles on something new. Returns a function that stops it. */
const followPage = (speak: (text: string) => void): (() => void) => {
  let spoken = EMPTY_SPOKEN_PAGE;
  let signature: string | null = null;
  let timer = 0;
  const schedule = (): void => {
    timer ||= window.setTimeout(check, SETTLE_MILLIS);
  };
  const check = (): void => {
    timer = 0;
    const state = pageSession.store.getState();
    if (state.pendingSeek !== null || state.mode === 'scrubbing') return;
    if (state.run !== null && isLookaheadPending(state.run)) return;
    const page = readSpokenPageText(state);
    if (signatureOf(page) !== signature) {
      signature = signatureOf(page);
      schedule();
      return;
    }
    const text = announcementFor(spoken, page);
    spoken = withEarlierHints(spoken, page);
    if (text === '') return;
    speak(text);
    timer = window.setTimeout(check, HOLD_MILLIS);
  };
  const observer = new MutationObserver(schedule);
  observer.observe(document.body, { subtree: true, childList: true, characterData: true });
  const unsubscribe = pageSession.store.subscribe(schedule);
  schedule();
  return () => {
    observer.disconnect();
    unsubscribe();
    window.clearTimeout(timer);
  };
};

/** The page's live region. It speaks what is shown, however the user got there. */
export const LiveRegionAnnouncer = () => {
  const [{ text, count }, setSpeech] = useState({ text: '', count: 0 });
  useEffect(
    () => followPage((said) => setSpeech((last) => ({ text: said, count: last.count + 1 }))),
    [],
  );
  return (
    <div role="status" aria-live="polite" className="unseen">
      {/* A new element makes a screen reader repeat the same text. */}
      <p key={count}>
        <SentenceWithValues text={text} />
      </p>
    </div>
  );
};
