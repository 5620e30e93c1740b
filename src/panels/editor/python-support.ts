import { indentUnit } from '@codemirror/language';
import { Compartment, type Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';

/**
 * Returns the editor extension for Python's highlighting and indentation. The language package loads when the editor is
 * created, and the editor still works if that fails.
 */
export const pythonSupport = (): Extension => {
  const language = new Compartment();
  const loader = ViewPlugin.define((view) => {
    import('@codemirror/lang-python').then(
      ({ python }) => view.dispatch({ effects: language.reconfigure(python()) }),
      () => {},
    );
    return {};
  });
  return [indentUnit.of('    '), language.of([]), loader];
};
