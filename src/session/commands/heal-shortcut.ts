import type { Shortcut } from '../../text/shortcut.ts';

/**
 * The key of the Heal command. It has its own file because error messages in the session's core name it, and importing
 * the command there would create a cycle.
 */
export const HEAL_SHORTCUT: Shortcut = { keys: ['H'] };
