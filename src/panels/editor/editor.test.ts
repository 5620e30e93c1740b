// @vitest-environment happy-dom
import { redo, undo } from '@codemirror/commands';
import { expect, it, onTestFinished } from 'vitest';
import { createCodeEditor, replaceCode, switchFile } from './editor.ts';

const openEditor = (source: string) => {
  const edits: string[] = [];
  const view = createCodeEditor(document.body, source, [], {
    onChange: (text) => edits.push(text),
    onSubmit() {},
  });
  onTestFinished(() => view.destroy());
  const type = (insert: string) =>
    view.dispatch({ changes: { from: view.state.doc.length, insert } });
  return { view, edits, type };
};

it('undoes the edits of a file, but never the switch to it', () => {
  const { edits, type, view } = openEditor('a');
  type('1');
  switchFile(view, 'b');
  type('2');
  expect([undo(view), undo(view), undo(view)]).toEqual([true, false, false]);
  expect(edits).toEqual(['a1', 'b2', 'b']);
});

it('does not redo an edit of the previous file', () => {
  const { type, view } = openEditor('a');
  type('1');
  undo(view);
  switchFile(view, 'b');
  expect(redo(view)).toBe(false);
});

it('undoes a replacement within one file', () => {
  const { edits, view } = openEditor('mine');
  replaceCode(view, 'starter');
  undo(view);
  expect(edits).toEqual(['mine']);
});
