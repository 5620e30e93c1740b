/*
 * Draws signs in the editor's gutter for what the shown step did on each line. A click in the gutter, or a shortcut in
 * the code, goes to the next step that runs that line.
 */
import { type EditorState, type Extension, Facet, RangeSet } from '@codemirror/state';
import { type EditorView, GutterMarker, gutter, keymap, lineNumbers } from '@codemirror/view';
import { editorShortcuts, toCodeMirrorKey } from '../../../session/commands/editor.ts';
import { createSpan } from './create-span.ts';
import styles from './Gutter.module.css';
import { runShownInEditorOf, runStateField } from './state.ts';

/**
 * The signs, from lowest to highest priority. A line shows only its highest. `idle` is runnable code that did not run
 * in this step.
 */
const SIGNS = ['idle', 'ran', 'true', 'ignored', 'enclosing', 'false', 'taken'] as const;

/** A sign in the gutter. */
export type GutterSign = (typeof SIGNS)[number];

const MEANINGS: Readonly<Record<GutterSign, string>> = {
  idle: '',
  ran: 'This ran',
  ignored: 'This state ignored the event',
  enclosing: 'The step used computed code inside this',
  true: 'This guard was true',
  false: 'This guard was false',
  taken: 'The step took this transition',
};

/** Returns the sign of each line that has one, by the offset of the line's start. */
export const gutterSignsOf = (state: EditorState): ReadonlyMap<number, GutterSign> => {
  const run = runShownInEditorOf(state);
  const signs = [
    ...(run?.program.runnable ?? []).map(({ from }) => [from, 'idle'] as const),
    ...(run?.marks ?? []).flatMap(({ from, isExact, kind }) =>
      kind === 'branch' ? [] : [[from, isExact ? kind : 'enclosing'] as const],
    ),
  ];
  return new Map(
    signs
      .toSorted(([, a], [, b]) => SIGNS.indexOf(a) - SIGNS.indexOf(b))
      .map(([from, sign]) => [state.doc.lineAt(from).from, sign]),
  );
};

/** Draws a sign. Its shape comes from the style sheet. */
export const drawGutterSign = (sign: GutterSign): HTMLElement => {
  const element = createSpan(styles['sign']);
  element.dataset['sign'] = sign;
  return element;
};

class SignMarker extends GutterMarker {
  readonly #sign: GutterSign;

  constructor(sign: GutterSign) {
    super();
    this.#sign = sign;
  }

  override eq(other: SignMarker): boolean {
    return this.#sign === other.#sign;
  }

  override toDOM(): HTMLElement {
    const sign = this.#sign;
    const element = drawGutterSign(sign);
    const action =
      sign === 'true' || sign === 'ignored' || sign === 'enclosing'
        ? ''
        : 'Go to the next time that this line runs';
    element.dataset['tip'] = [MEANINGS[sign], action].filter(Boolean).join('. ');
    return element;
  }
}

/**
 * Caches the gutter's markers until the run changes, because the gutter asks for them at every update, even while
 * scrolling.
 */
const markers = Facet.define<RangeSet<GutterMarker>>();

const goToRunAt = ({ state }: EditorView, offset: number): boolean => {
  const run = runShownInEditorOf(state);
  run?.program.onLine(state.doc.lineAt(offset));
  return run !== null;
};

const domEventHandlers = {
  click: (view: EditorView, { from }: { readonly from: number }): boolean => goToRunAt(view, from),
  // Returning true prevents the default action. The focus stays where it is, so a presenter's arrows still step the run.
  mousedown: (): boolean => true,
};

/** The extension that draws the signs and handles the gutter's clicks and its key. */
export const runGutterExtension: Extension = [
  markers.compute([runStateField], (state) =>
    RangeSet.of(
      [...gutterSignsOf(state)].map(([from, sign]) => new SignMarker(sign).range(from)),
      true,
    ),
  ),
  lineNumbers({ domEventHandlers }),
  gutter({
    class: styles['gutter'] ?? '',
    markers: ({ state }) => state.facet(markers),
    domEventHandlers,
  }),
  keymap.of([
    {
      key: toCodeMirrorKey(editorShortcuts.goToLineRun),
      run: (view) => goToRunAt(view, view.state.selection.main.head),
    },
  ]),
];
