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

/**
 * How long the page's text must stay unchanged before it is spoken, so that a caption and its question are spoken
 * together.
 */
const SETTLE_MILLIS = 150;

/** The minimum time between two spoken messages. A busy screen reader loses a message that is replaced sooner. */
const HOLD_MILLIS = 700;

/**
 * Returns a string that changes whenever the page's speakable text does. It ignores the announcement during playback,
 * which changes constantly but is never spoken.
 */
const signatureOf = ({ parts, announcement, mode }: SpokenPageText): string =>
  [mode === 'playing' ? '' : announcement, ...parts.map(({ text }) => text)].join('\n');

/**
 * Calls `speak` whenever the page's text has changed and then settled. Returns a function that stops watching the page.
 */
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

/** The page's live region for screen readers. It speaks the text that the page shows, however the user got there. */
export const LiveRegionAnnouncer = () => {
  const [{ text, count }, setSpeech] = useState({ text: '', count: 0 });
  useEffect(
    () => followPage((said) => setSpeech((last) => ({ text: said, count: last.count + 1 }))),
    [],
  );
  return (
    <div role="status" aria-live="polite" className="unseen">
      {/* The key creates a new element for each message, so that a screen reader speaks it even if the text is the same as before. */}
      <p key={count}>
        <SentenceWithValues text={text} />
      </p>
    </div>
  );
};
