/* Highlights the code that a step ran, the guards that were false, and the state that ignored the event. */
import type { Range, Text } from '@codemirror/state';
import { Decoration, EditorView } from '@codemirror/view';
import { range } from 'es-toolkit/math';
import styles from './StepMarks.module.css';
import { overlaps, runShownInEditorOf, runStateField, type StepMark } from './state.ts';

/**
 * These patterns match what may share a line with highlighted code (punctuation and a comment). If nothing else does,
 * whole lines are highlighted.
 */
const AROUND_PROPERTY = /^[\s,]*(\/\/.*)?$/;
const AROUND_STATEMENT = /^([\s;{}]|else)*(\/\/.*)?$/;

const decorateText = (look: string, from: number, to: number): readonly Range<Decoration>[] =>
  from < to
    ? [
        Decoration.mark({ class: styles[look] ?? '', attributes: { 'data-mark': look } }).range(
          from,
          to,
        ),
      ]
    : [];

const decorateLine = (look: string, from: number): Range<Decoration> =>
  Decoration.line({ class: styles[look] ?? '', attributes: { 'data-mark': look } }).range(from);

const decorate = (
  doc: Text,
  mark: StepMark,
  branches: readonly StepMark[],
): readonly Range<Decoration>[] => {
  const { from, isExact, kind, to } = mark;
  const [first, last] = [doc.lineAt(from), doc.lineAt(to)];
  if (!isExact) return decorateText('enclosing', from, Math.min(to, first.to));
  if (kind === 'false' || kind === 'ignored') return decorateText(kind, from, to);
  const look = kind === 'ran' || kind === 'true' ? 'ran' : 'taken';
  // Where the statements that ran are known, the rest of their function has no fill, because some of it did not run.
  const hasBranches = kind !== 'branch' && branches.some((each) => overlaps(each, mark));
  const bodyLook = hasBranches ? 'entered' : look;
  const neighbours = doc.sliceString(first.from, from) + doc.sliceString(to, last.to);
  if (!(kind === 'branch' ? AROUND_STATEMENT : AROUND_PROPERTY).test(neighbours))
    return decorateText(bodyLook, from, to);
  return range(first.number, last.number + 1).map((line) =>
    decorateLine(line === first.number ? look : bodyLook, doc.line(line).from),
  );
};

/** The extension that draws the marks. */
export const stepMarksExtension = EditorView.decorations.compute([runStateField], (state) => {
  const marks = runShownInEditorOf(state)?.marks ?? [];
  const branches = marks.filter(({ kind }) => kind === 'branch');
  return Decoration.set(
    marks.flatMap((mark) => decorate(state.doc, mark, branches)),
    true,
  );
});
