import { ALL_COMMANDS } from '../commands/all-commands.ts';
import type { CommandContext } from '../commands/command.ts';
import { findCommand } from '../commands/find-command.ts';
import { latinKeyOf, usKeyOf } from './latin-key.ts';

/** The fields of a keyboard event that identify a key. */
export type PressedKey = Pick<
  KeyboardEvent,
  'key' | 'code' | 'shiftKey' | 'ctrlKey' | 'metaKey' | 'altKey'
>;

const isDeclared = (name: string): boolean => ALL_COMMANDS.some(({ keys }) => keys.includes(name));

/** Returns the name of a key without its modifiers: `K` for `k`, and `Space` for a space. */
const baseNameOf = (key: string): string =>
  key === ' ' ? 'Space' : /^[a-z]$/.test(key) ? key.toUpperCase() : key;

/** Names the keys that are matched by position, because the character that Shift gives them depends on the layout. */
const nameByPosition = (event: PressedKey): string | undefined => {
  const { code, key, shiftKey } = event;
  if (shiftKey && code === 'Digit0') return 'Shift+0';
  // A French keyboard needs Shift for its full stop.
  if (key === '.' && code === 'Comma') return '.';
  if (key === '>' || (shiftKey && code === 'Period')) return 'Shift+.';
  if (key === '<' || (shiftKey && code === 'Comma')) return 'Shift+,';
  return undefined;
};

/**
 * Returns the name that commands use for a pressed key, such as `Shift+K`. Shift is ignored where no command has it.
 * Returns null for a combination with Ctrl, ⌘ or Alt that no command has, which belongs to the browser.
 */
export const keyNameOf = (event: PressedKey, context: CommandContext): string | null => {
  const { altKey, code, ctrlKey, metaKey, shiftKey } = event;
  if (altKey) return null;
  const name = baseNameOf(latinKeyOf(event));
  const withShift = shiftKey ? `Shift+${name}` : name;
  if (ctrlKey || metaKey) return isDeclared(`Ctrl+${withShift}`) ? `Ctrl+${withShift}` : null;
  const declared = nameByPosition(event) ?? [withShift, name].find(isDeclared);
  // A remote sends the keys of a US keyboard, whatever the computer's layout.
  const usName = baseNameOf(usKeyOf(code) ?? name);
  return declared ?? (findCommand(usName, context)?.isOnRemote ? usName : name);
};
