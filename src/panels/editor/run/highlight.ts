/* Outlines the code that the user has asked to see, until the marks or the text change. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, type DecorationSet, EditorView } from '@codemirror/view';
import { scrollRangesIntoView } from './reveal.ts';
import styles from './StepMarks.module.css';
import { runShownInEditorOf, type SourceRange, setRun } from './state.ts';

const setHighlight = StateEffect.define<SourceRange>();

const outline = Decoration.mark({
  class: styles['highlight'] ?? '',
  attributes: { 'data-highlight': '' },
});

/** The extension that draws the outline. */
export const highlightField = StateField.define<DecorationSet>({
  create: () => Decoration.none,
  update(value, { docChanged, effects, startState }) {
    const shown = runShownInEditorOf(startState);
    const range = effects.findLast((each) => each.is(setHighlight))?.value;
    if (shown && range) return Decoration.set(outline.range(range.from, range.to));
    const hasOtherMarks = effects.some(
      (each) => each.is(setRun) && each.value?.marks !== shown?.marks,
    );
    return docChanged || hasOtherMarks ? Decoration.none : value;
  },
  // An outer decoration is not split by the colours of the syntax.
  provide: (field) => EditorView.outerDecorations.from(field),
});

/** Scrolls a range into view and outlines it. */
export const highlight = (view: EditorView, range: SourceRange): void => {
  view.dispatch({ effects: setHighlight.of(range) });
  scrollRangesIntoView(view, [range]);
};
