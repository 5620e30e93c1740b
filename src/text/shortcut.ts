/** The keys that trigger one thing. Tooltips, menus and sentences take this in place of a key's name. */
export interface Shortcut {
  /** Equivalent keys: `K`, `Shift+K`, `Ctrl+Z` (also ⌘Z), `Space`, or a `KeyboardEvent.key` such as `ArrowLeft`. */
  readonly keys: readonly [string, ...string[]];
  /** The text that stands for the keys, such as `1 … 9`. By default, only the first key is shown. */
  readonly keysLabel?: string;
}

const DISPLAYED_NAMES: Readonly<Record<string, string>> = {
  ArrowLeft: '←',
  ArrowRight: '→',
  Escape: 'Esc',
  PageDown: 'Page Down',
  PageUp: 'Page Up',
};

/** Returns a shortcut as the page shows it, such as `Shift+K` or `→`. */
export const formatShortcut = ({ keys: [key], keysLabel }: Shortcut): string =>
  keysLabel ?? DISPLAYED_NAMES[key] ?? key;

/** Returns a shortcut as the value of `aria-keyshortcuts`, such as `Control+Z`. */
export const formatAriaShortcut = ({ keys }: Shortcut): string =>
  keys.map((key) => (key === '+' ? 'Plus' : key.replace('Ctrl', 'Control'))).join(' ');
