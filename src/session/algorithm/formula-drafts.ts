import { createGlobalStore } from '../../runtime/stores.ts';
import type { Blank } from '../../sim/changes/blank.ts';

interface FormulaDrafts {
  /** The blank that the user has worked on last. */
  readonly blank: Blank | null;
  readonly isOpen: boolean;
  /** Formulas that are typed but not applied. They outlast the editor and its tab. */
  readonly texts: ReadonlyMap<Blank, string>;
}

/** The page's editor of blanks. */
export const useFormulaDrafts = createGlobalStore<FormulaDrafts>(() => ({
  blank: null,
  isOpen: false,
  texts: new Map(),
}));

/** Opens or closes the editor of a blank. Any other closes. */
export const setEditorOpen = (blank: Blank, isOpen: boolean): void =>
  useFormulaDrafts.setState({ blank, isOpen });

/** Stores the text typed for a blank. Null discards it. */
export const setDraft = (blank: Blank, text: string | null): void => {
  const texts = new Map(useFormulaDrafts.getState().texts);
  if (text === null) texts.delete(blank);
  else texts.set(blank, text);
  useFormulaDrafts.setState({ texts });
};
