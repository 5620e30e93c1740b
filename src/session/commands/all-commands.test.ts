import { expect, it } from 'vitest';
import { formatAriaShortcut, formatShortcut } from '../../text/shortcut.ts';
import { createSession } from '../store.ts';
import { ALL_COMMANDS } from './all-commands.ts';
import type { CommandContext, PageCommand } from './command.ts';
import { editorShortcuts, toCodeMirrorKey } from './editor.ts';
import { findCommand, isEnabled } from './find-command.ts';

const nothing = () => {};
/** A view that has every handler. */
const handlers = new Proxy({}, { get: () => nothing });
const cluster = createSession();
const VIEWS = {
  none: null,
  rolePlay: { handlers },
  comparison: { handlers, cluster },
  challenge: { handlers, cluster: { ...cluster, limits: {} } },
};
const FLAGS = ['hasRun', 'isPresenting', 'isInLecture', 'isEmbedded', 'isInDeck'];

const contextOf = (view, flags: readonly string[]): CommandContext => ({
  view,
  ...Object.fromEntries(FLAGS.map((flag) => [flag, flags.includes(flag)])),
});

const ALL_CONTEXTS = Object.values(VIEWS).flatMap((view) =>
  Array.from({ length: 2 ** FLAGS.length }, (_, bits) =>
    contextOf(
      view,
      FLAGS.filter((_flag, index) => (bits >> index) & 1),
    ),
  ),
);

/** Lists each key that several commands have in one context, with their labels. */
const findClashes = (commands: readonly PageCommand[]): readonly string[] => {
  const keys = [...new Set(commands.flatMap((command) => command.keys))];
  const clashes = ALL_CONTEXTS.flatMap((context) =>
    keys.flatMap((key) => {
      const rivals = commands.filter(
        (command) => command.keys.includes(key) && isEnabled(command, key, context),
      );
      return rivals.length > 1 ? `${key}: ${rivals.map(({ label }) => label).join(' / ')}` : [];
    }),
  );
  return [...new Set(clashes)];
};

it('never enables two commands that share a key', () => {
  expect(findClashes(ALL_COMMANDS)).toEqual([]);
});

it('finds a clash that arises only with a remote', () => {
  const added = { label: 'Scroll', keys: ['PageDown'], run: nothing };
  expect(findClashes([...ALL_COMMANDS, added])).toEqual(['PageDown: Next, on a remote / Scroll']);
});

it('spells every key as a key press is named', () => {
  const name = /^(Ctrl\+)?(Shift\+)?([^a-z ]|[A-Z][a-z\d]\w*)$/;
  expect(ALL_COMMANDS.flatMap(({ keys }) => keys).filter((key) => !name.test(key))).toEqual([]);
});

it('gives every shortcut a label of its own, which does not refer to another row', () => {
  const labels = [...ALL_COMMANDS, ...Object.values(editorShortcuts)].map(({ label }) => label);
  expect(labels).toEqual([...new Set(labels)]);
  expect(labels.filter((label) => /^\w+( or \w+)? (it|its|that|the same)\b/.test(label))).toEqual(
    [],
  );
});

it.each([
  ['K', 'none', ['hasRun'], 'Crash or restart'],
  ['K', 'none', [], undefined],
  ['K', 'challenge', [], 'Crash or restart'],
  ['K', 'rolePlay', ['hasRun'], undefined],
  ['W', 'comparison', [], 'Write the next'],
  ['W', 'challenge', [], undefined],
  ['B', 'none', ['hasRun'], 'List the branches'],
  ['B', 'none', ['hasRun', 'isPresenting'], 'Blank the screen'],
  ['PageDown', 'none', ['hasRun'], undefined],
  ['PageDown', 'none', ['hasRun', 'isEmbedded'], 'Next'],
  ['F5', 'none', ['hasRun', 'isInDeck'], undefined],
  ['?', 'none', [], 'Keyboard shortcuts'],
])('gives %s in the view %s with %j the command %s', (key, view, flags, label) => {
  const command = findCommand(key, contextOf(VIEWS[view], flags));
  expect(command?.label.slice(0, label?.length)).toBe(label);
});

it.each([
  [['ArrowRight'], '→', 'ArrowRight', 'ArrowRight'],
  [['Ctrl+Shift+Z'], 'Ctrl+Shift+Z', 'Control+Shift+Z', 'Mod-Shift-z'],
  [['Ctrl+Enter'], 'Ctrl+Enter', 'Control+Enter', 'Mod-Enter'],
  [['+', '='], '+', 'Plus =', '+'],
])('formats %j for the page, ARIA and CodeMirror', (keys, ...texts) => {
  const formats = [formatShortcut, formatAriaShortcut, toCodeMirrorKey];
  expect(formats.map((format) => format({ keys }))).toEqual(texts);
});
