import type { Shortcut } from '../../text/shortcut.ts';

/** The key of Heal. Errors in the session's core name it, and importing the command there would be a cycle. */
export const HEAL: Shortcut = { keys: ['H'] };
