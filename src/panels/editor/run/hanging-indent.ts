import { countColumn } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';

/** A wrapped line continues this many columns to the right of its first character. */
const HANG_COLUMNS = 2;
/** The largest hanging indent. A deeper one would leave too little of a phone's 42 columns. */
const MAX_COLUMNS = 20;

/** The extension that wraps each line to the right of its own indentation, so that the nesting of states stays readable. */
export const hangingIndent = EditorView.decorations.compute(['doc'], ({ doc, tabSize }) =>
  Decoration.set(
    [...doc.iterLines()].map((text, index) => {
      // Tab stops are counted from the hanging edge, so tabs keep their width only if that edge is at a tab stop.
      const hang = text.startsWith('\t') ? tabSize : HANG_COLUMNS;
      const columns = Math.min(countColumn(text, tabSize, text.search(/\S|$/)) + hang, MAX_COLUMNS);
      const attributes = { style: `--lab-code-indent: ${columns}ch` };
      return Decoration.line({ attributes }).range(doc.line(index + 1).from);
    }),
  ),
);
