/* Tracks when the user works in the editor, so that following the run does not scroll the code away meanwhile. */
import { type EditorView, ViewPlugin } from '@codemirror/view';
import { readClock } from '../../../runtime/clock.ts';

/** After the user has touched the editor, the run does not scroll it for this long. */
const HANDS_OFF_MILLIS = 5_000;
const INPUT_EVENTS = ['wheel', 'touchmove', 'pointerdown', 'keydown'] as const;

/** The extension that records when the editor was last touched, and whether the user has pressed anything else since. */
export const userActivityExtension = ViewPlugin.define((view) => {
  const listening = new AbortController();
  const activity = {
    touchedAtMillis: Number.NEGATIVE_INFINITY,
    hasMovedOn: true,
    destroy: () => listening.abort(),
  };
  const record = ({ target, type }: Event): void => {
    // A press on a server's token does not count as working in the editor. Like a press on the stage, it asks for that
    // server's step.
    const isInside =
      target instanceof Element && view.dom.contains(target) && !target.matches('[data-token]');
    if (isInside) Object.assign(activity, { touchedAtMillis: readClock(), hasMovedOn: false });
    else if (type === 'pointerdown' || type === 'keydown') activity.hasMovedOn = true;
  };
  for (const type of INPUT_EVENTS)
    document.addEventListener(type, record, {
      capture: true,
      passive: true,
      signal: listening.signal,
    });
  return activity;
});

/**
 * Returns whether following the run must not scroll the editor, because the editor has the focus or was touched in the
 * last 5 s. `isRequested` is true for a step that the user asked for. If the user did that outside the editor, as with
 * the Next button, the 5 s do not apply.
 */
export const isUserActiveInEditor = (view: EditorView, isRequested: boolean): boolean => {
  const activity = view.plugin(userActivityExtension);
  if (view.hasFocus) return true;
  if (activity === null || (isRequested && activity.hasMovedOn)) return false;
  return readClock() - activity.touchedAtMillis < HANDS_OFF_MILLIS;
};
