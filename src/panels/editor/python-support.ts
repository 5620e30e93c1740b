import { indentUnit } from '@codemirror/language';
import { Compartment, type Extension } from '@codemirror/state';
import { ViewPlugin } from '@codemirror/view';

/** Adds Python's highlighting and indentation to an editor. They load with it, and it works without them. */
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
