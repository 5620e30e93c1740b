import * as v from 'valibot';
import { loadStoredValue, saveStoredValue, useSavedValue } from './values.ts';

/** The values of a form's controls by name. A checkbox is checked if its value is not empty. */
export type FormValues = Readonly<Record<string, string>>;

const draftSchema = v.record(v.string(), v.string());
const keyOf = (name: string): string => `quorate.draft.${name}`;

/** Returns a stored draft, or null if there is none or it cannot be read. */
export const loadDraft = (name: string): FormValues | null =>
  loadStoredValue(keyOf(name), draftSchema);

/** Like `loadDraft`, but follows edits in this tab and others. */
export const useDraft = (name: string): FormValues | null =>
  useSavedValue(keyOf(name), draftSchema);

/** Stores a draft, or deletes it if null. Returns false if the browser refuses. */
export const saveDraft = (name: string, values: FormValues | null): boolean =>
  saveStoredValue(keyOf(name), values);

/** Holds the text of a box as a draft, so that it survives a reload and is the same in every tab. */
export const useTextDraft = (
  name: string,
  initial: string,
): readonly [string, (text: string) => void] => [
  useDraft(name)?.['text'] ?? initial,
  (text) => void saveDraft(name, text === initial ? null : { text }),
];
