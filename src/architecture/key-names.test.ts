import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { readSourceTree } from './source-tree.ts';

/** The ways to spell out a shortcut that the type `Shortcut` does not already refuse. */
const TYPED_KEY = [
  /\b(Ctrl|Control|Cmd|Shift|Alt)\+\S|\b(Mod|Ctrl|Alt|Shift)-\w|\bEsc\b/,
  / \([A-Z]\)[ .,]|\b[Pp]ress [A-Z]\b/,
  /(aria-keyshortcuts|data-tip-key)'?(=\{?|: )["']/,
  /\bkeys: \['([A-Z]|Arrow|Escape|Enter)['A-Z]|shortcut=\{\{/,
];

const hasTypedKey = (line: string): boolean =>
  !/^\s*(\/\/|\/?\*|\{\/\*)/.test(line) && TYPED_KEY.some((pattern) => pattern.test(line));

it('names a shortcut’s key only in its declaration; elsewhere, pass the command or call formatShortcut', () => {
  const files = readSourceTree(fileURLToPath(new URL('..', import.meta.url))).filter(
    ({ path }) =>
      /^(session|ui|figures|stage|panels)\//.test(path) &&
      !/^session\/(commands|keyboard)\/|\.test\.|testing/.test(path),
  );
  const found = files.flatMap(({ path, text }) =>
    text
      .split('\n')
      .filter(hasTypedKey)
      .map((line) => `${path}: ${line.trim()}`),
  );
  expect(found).toEqual([]);
});

it.each([
  "tell('Press Ctrl+Z to undo.');",
  'tip="Esc puts it back"',
  "refuse('Heal the network first (H).');",
  "key: 'Mod-Enter',",
  '<button aria-keyshortcuts="K" />',
  "<Button shortcut={{ keys: ['K'] }} />",
])('finds the key in %s', (line) => expect(hasTypedKey(line)).toBe(true));
