import type { SessionState } from '../../../session/state.ts';

/** An element marked `data-spoken`, and its text. */
export interface SpokenElement {
  readonly element: object;
  readonly text: string;
  /**
   * True if the element is not spoken when it first appears, but only when its text changes. A figure that scrolls into
   * view is an example.
   */
  readonly waitsForChange: boolean;
  /**
   * True if the focus is in the element's figure. The element is then spoken even when it is new, because the user may
   * have changed it before it was first read.
   */
  readonly isInUse?: boolean;
  /** Whether it is a hint, which is spoken only the first time that it appears. */
  readonly isHint?: boolean;
}

/** Everything that speech is derived from. */
export interface SpokenPageText
  extends Pick<SessionState, 'announcement' | 'note' | 'actionError' | 'mode' | 'ended'> {
  readonly parts: readonly SpokenElement[];
}

/** The page before anything is shown. */
export const EMPTY_SPOKEN_PAGE: SpokenPageText = {
  parts: [],
  announcement: '',
  note: null,
  actionError: null,
  mode: 'paused',
  ended: false,
};

/**
 * Returns `now` plus the hints from `before` that have disappeared. Remembering those hints stops them from being
 * spoken again if they return.
 */
export const withEarlierHints = (before: SpokenPageText, now: SpokenPageText): SpokenPageText => ({
  ...now,
  parts: [
    ...now.parts,
    ...before.parts.filter(
      ({ isHint, text }) => isHint && now.parts.every((part) => part.text !== text),
    ),
  ],
});

/**
 * Returns what to say when the page has changed: feedback on the user's action, then each part whose text is new.
 * If a paused run has neither, the latest announcement confirms an action that has no caption.
 */
export const announcementFor = (before: SpokenPageText, now: SpokenPageText): string => {
  const feedback = (['note', 'actionError'] as const).flatMap((kind) =>
    now[kind] === before[kind] ? [] : (now[kind]?.text ?? []),
  );
  const changed = now.parts.filter(
    ({ element, text, waitsForChange, isInUse }) =>
      text !== '' &&
      !before.parts.some(
        (part) => part.text === text && (!waitsForChange || part.element === element),
      ) &&
      (!waitsForChange || isInUse || before.parts.some((part) => part.element === element)),
  );
  const texts = [...new Set([...feedback, ...changed.map(({ text }) => text)])];
  const news = texts.filter(
    (text) => !texts.some((other) => other !== text && other.includes(text)),
  );
  if (news.length > 0) return news.join(' ');
  if (now.ended && !before.ended && now.mode !== before.mode) return 'The run has ended.';
  const isConfirmation =
    now.mode === 'paused' && before.mode === 'paused' && now.announcement !== before.announcement;
  return isConfirmation ? now.announcement : '';
};
