/* Keys with a conventional meaning, which the focused control or the browser handles. */
import type { Shortcut } from './shortcut.ts';

/** Closes or cancels. */
export const CANCEL: Shortcut = { keys: ['Escape'] };

/** Accepts a pending change. */
export const CONFIRM: Shortcut = { keys: ['Enter'] };

/** Removes the focused item. */
export const REMOVE: Shortcut = { keys: ['Delete'] };

/** Moves the focused item along a time axis. */
export const NUDGE: Shortcut = { keys: ['Shift+ArrowLeft', 'Shift+ArrowRight'] };

/** Copies the selected text. */
export const COPY: Shortcut = { keys: ['Ctrl+C'] };

/** Takes back the last edit, of a text or of the run. */
export const UNDO: Shortcut = { keys: ['Ctrl+Z'] };
