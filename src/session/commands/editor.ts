import type { Shortcut } from '../../text/shortcut.ts';
import type { LabelledShortcut } from './command.ts';

/** The keys that work while a code editor has the focus. Each editor binds them to its own effects. */
export const editorShortcuts = {
  submit: { label: 'Run, check or apply the editor’s text', keys: ['Ctrl+Enter'] },
  goToLineRun: { label: 'Go to the next step that runs the cursor’s line', keys: ['Alt+Enter'] },
  // CodeMirror's own keymap binds this key.
  complete: { label: 'Suggest words', keys: ['Ctrl+Space'] },
} satisfies Readonly<Record<string, LabelledShortcut>>;

/** Returns a shortcut as a `key` of CodeMirror's keymap: `Ctrl+Shift+K` becomes `Mod-Shift-k`. */
export const toCodeMirrorKey = ({ keys: [key] }: Shortcut): string =>
  key
    .replace('Ctrl', 'Mod')
    .replaceAll(/\+(?=.)/g, '-')
    .replace(/\b[A-Z]$/, (letter) => letter.toLowerCase());
