import { autocompletion, type CompletionSource, completionStatus } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { linter, lintGutter } from '@codemirror/lint';
import {
  Decoration,
  EditorView,
  keymap,
  lineNumbers,
  MatchDecorator,
  ViewPlugin,
  type ViewUpdate,
} from '@codemirror/view';
import { editorShortcuts, toCodeMirrorKey } from '../../../session/commands/editor.ts';
import type { StoryProblem } from '../../../story/story.ts';
import { completionsAfter } from './completions.ts';
import { findTextErrors } from './story-text.ts';

const complete: CompletionSource = async (context) => {
  const { doc } = context.state;
  const word = context.matchBefore(/[\w/-]*/);
  if (word === null || (!context.explicit && !/^[a-z]/.test(word.text))) return null;
  const words = await completionsAfter(
    doc.toString(),
    doc.sliceString(doc.lineAt(word.from).from, word.from),
  );
  // After a complete word, Enter must start a new line instead of accepting a suggestion.
  if (!context.explicit && words.includes(word.text)) return null;
  return { from: word.from, options: [...new Set(words)].map((label) => ({ label })) };
};

const tokens = new MatchDecorator({
  regexp: /("(?:[^"\\]|\\.)*")|(\/\/.*)|^#.*|^\s*(?:[a-z]+|[\d.]+ ?m?s)\b/g,
  decoration: ([, text, comment]) =>
    Decoration.mark({
      class: (text && 'story-text') || (comment && 'story-comment') || 'story-keyword',
    }),
});

const highlighting = ViewPlugin.define(
  (view) => ({
    decorations: tokens.createDeco(view),
    update(update: ViewUpdate) {
      this.decorations = tokens.updateDeco(update, this.decorations);
    },
  }),
  { decorations: (plugin) => plugin.decorations },
);

const theme = EditorView.theme({
  '&': { height: '100%', fontSize: 'var(--text-16)' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: 'var(--leading-prose)' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-gutters': { background: 'var(--paper)', color: 'var(--soft)', border: 'none' },
  '.cm-tooltip': { background: 'var(--panel)', borderColor: 'var(--track)' },
  '.cm-tooltip-autocomplete ul li[aria-selected]': {
    background: 'var(--accent)',
    color: 'var(--on-accent)',
  },
  '.story-keyword': { color: 'var(--accent)', fontWeight: 'var(--bold)' },
  '.story-text': { color: 'var(--good)' },
  '.story-comment': { color: 'var(--soft)' },
});

interface EditorListeners {
  readonly onChange: (text: string) => void;
  readonly onProblems: (problems: readonly StoryProblem[]) => void;
  readonly onSubmit: (text: string) => void;
}

/** Creates a CodeMirror editor for the story language. Tab leaves it, so it is not a keyboard trap. */
export const createStoryTextEditor = (
  parent: HTMLElement,
  text: string,
  { onChange, onProblems, onSubmit }: EditorListeners,
): EditorView =>
  new EditorView({
    parent,
    doc: text,
    extensions: [
      lineNumbers(),
      lintGutter(),
      history(),
      highlighting,
      theme,
      EditorView.lineWrapping,
      EditorView.contentAttributes.of({ 'aria-label': 'Story text', tabindex: '0' }),
      autocompletion({ override: [complete], icons: false }),
      // Escape closes the suggestions without also closing the surrounding dialog.
      EditorView.domEventObservers({
        keydown(event, { state }) {
          if (event.key === 'Escape' && completionStatus(state) !== null) event.stopPropagation();
        },
      }),
      keymap.of([
        {
          key: toCodeMirrorKey(editorShortcuts.submit),
          run({ state }) {
            onSubmit(state.doc.toString());
            return true;
          },
        },
        ...defaultKeymap,
        ...historyKeymap,
      ]),
      EditorView.updateListener.of(
        ({ docChanged, state }) => docChanged && onChange(state.doc.toString()),
      ),
      linter(async (view) => {
        const { doc } = view.state;
        const problems = await findTextErrors(doc.toString());
        if (view.state.doc === doc) onProblems(problems);
        return problems.map(({ line, sentence }) => {
          const { from, to } = doc.line(Math.min(line, doc.lines));
          return { from, to, severity: 'error', message: sentence };
        });
      }),
    ],
  });

/** Replaces the whole text as an undoable change. */
export const replaceText = (view: EditorView, text: string): void =>
  view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: text } });

/** Moves the cursor to a line, counted from 1. */
export const goToLine = (view: EditorView, line: number): void => {
  const { doc } = view.state;
  view.dispatch({
    selection: { anchor: doc.line(Math.min(line, doc.lines)).from },
    scrollIntoView: true,
  });
  view.focus();
};
