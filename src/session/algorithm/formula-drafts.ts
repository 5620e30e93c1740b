import { createGlobalStore } from '../../runtime/stores.ts';
import type { Blank } from '../../sim/changes/blank.ts';

interface FormulaDrafts {
  /** The blank (a formula in the pseudocode that can be retyped) that the user edited last. */
  readonly blank: Blank | null;
  readonly isOpen: boolean;
  /** The formulas that have been typed but not applied. They are kept when the editor or its tab closes. */
  readonly texts: ReadonlyMap<Blank, string>;
}

/** The state of the page's formula editor. */
export const useFormulaDrafts = createGlobalStore<FormulaDrafts>(() => ({
  blank: null,
  isOpen: false,
  texts: new Map(),
}));

/** Opens or closes the editor of a blank. The editor of any other blank closes. */
export const setFormulaEditorOpen = (blank: Blank, isOpen: boolean): void =>
  useFormulaDrafts.setState({ blank, isOpen });

/** Stores the text typed for a blank. Null discards it. */
export const setFormulaDraft = (blank: Blank, text: string | null): void => {
  const texts = new Map(useFormulaDrafts.getState().texts);
  if (text === null) texts.delete(blank);
  else texts.set(blank, text);
  useFormulaDrafts.setState({ texts });
};
