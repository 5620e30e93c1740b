import * as v from 'valibot';
import { loadStoredText } from '../storage/device.ts';
import { readLocalStorage } from '../storage/local.ts';
import { parseStoredValue, saveStoredValue } from '../storage/values.ts';

const STORAGE_KEY = 'quorate.courses';
const MAX_DRAFTS = 40;

/**
 * The length to which a title is cut before a number such as " (2)" is appended, so that it stays within the limit for
 * a course's title.
 */
const MAX_NUMBERED_CHARACTERS = 190;

const draftSchema = v.object({
  title: v.string(),
  text: v.string(),
  /**
   * The ID that all versions of one course share, whatever their titles. Absent from drafts stored by earlier releases.
   */
  id: v.optional(v.string()),
  /** True if the author has seen this version and replaced it with another. */
  isSuperseded: v.optional(v.boolean()),
  /** True if Quorate chose the title, and the author has edited nothing since. */
  hasDefaultTitle: v.optional(v.boolean()),
});

/** One version of a course or story that was edited on this device, as the text of its file. */
export type StoredDraft = v.InferOutput<typeof draftSchema>;

/** Returns the ID that a draft shares with its other versions. */
export const draftIdOf = ({ id, title }: StoredDraft): string => id ?? title;

const firstOfEach = (
  drafts: readonly StoredDraft[],
  keyOf: (draft: StoredDraft) => string,
): readonly StoredDraft[] =>
  drafts.filter((draft) => drafts.find((each) => keyOf(each) === keyOf(draft)) === draft);

/** Lists the drafts stored under a storage key, newest first and with earlier versions last. */
export const readDrafts = (key = STORAGE_KEY): readonly StoredDraft[] => {
  // Read both this tab's unsaved list and the stored one. If the browser refused this tab's list, another tab may have
  // stored its own.
  const all = [...new Set([loadStoredText(key), readLocalStorage(key)])].flatMap(
    (text) => parseStoredValue(text, v.array(draftSchema)) ?? [],
  );
  return all.filter(
    (draft) =>
      all.find((each) => each.text === draft.text && draftIdOf(each) === draftIdOf(draft)) ===
      draft,
  );
};

/** Lists the latest version of each course, newest first. */
export const listDrafts = (): readonly StoredDraft[] => firstOfEach(readDrafts(), draftIdOf);

/** Lists the versions of one course, newest first. */
export const listVersions = (id: string): readonly StoredDraft[] =>
  readDrafts().filter((draft) => draftIdOf(draft) === id);

const numbered = (name: string, taken: readonly string[]): string => {
  let unused = name;
  for (let copy = 2; taken.includes(unused); copy++)
    unused = `${name.slice(0, MAX_NUMBERED_CHARACTERS)} (${copy})`;
  return unused;
};

/**
 * Returns the title, with a number appended if another draft already has it. Two drafts with the same title would be
 * treated as versions of each other.
 */
export const unusedTitle = (title: string, ownId?: string): string =>
  numbered(
    title,
    listDrafts().flatMap((draft) => (draftIdOf(draft) === ownId ? [] : draft.title)),
  );

/** Returns an ID for a new draft that no stored draft has. */
export const unusedId = (title: string, key = STORAGE_KEY): string =>
  numbered(title, readDrafts(key).map(draftIdOf));

/**
 * Stores the list of drafts. To stay within the limit, it drops only superseded versions, so saving one course never
 * deletes another.
 */
const writeDrafts = (key: string, drafts: readonly StoredDraft[]): void => {
  const needed = new Set([
    ...firstOfEach(drafts, draftIdOf),
    ...drafts.filter(({ isSuperseded }) => !isSuperseded),
  ]);
  // Always keep some room for superseded versions. Earlier releases marked nothing as superseded, so their versions
  // could otherwise use it all.
  const room = Math.max(MAX_DRAFTS - needed.size, MAX_DRAFTS / 4);
  saveStoredValue(key, [...needed, ...drafts.filter((draft) => !needed.has(draft)).slice(0, room)]);
};

/**
 * Returns a function that saves a draft, replacing the version that the same function added last. Other versions are
 * kept. A draft without an ID becomes a version of the draft with the same title. `baseTexts` are the texts of the
 * versions that the new one supersedes, by default the latest.
 */
export const createDraftSaver = (
  key = STORAGE_KEY,
): ((draft: StoredDraft, baseTexts?: readonly string[]) => void) => {
  let addedText: string | null = null;
  return (draft, baseTexts) => {
    const stored = readDrafts(key);
    const namesake = firstOfEach(stored, draftIdOf).find(({ title }) => title === draft.title);
    const id = draft.id ?? (namesake ? draftIdOf(namesake) : unusedId(draft.title, key));
    const versions = stored.filter((each) => draftIdOf(each) === id);
    const bases = baseTexts ?? versions.slice(0, 1).map(({ text }) => text);
    const others = stored.flatMap((each) => {
      if (draftIdOf(each) !== id) return [each];
      if (each.text === draft.text || (each.text === addedText && !each.isSuperseded)) return [];
      return [bases.includes(each.text) ? { ...each, isSuperseded: true } : each];
    });
    if (draft.text !== addedText)
      addedText = versions.some(({ text }) => text === draft.text) ? null : draft.text;
    writeDrafts(key, [{ ...draft, id }, ...others]);
  };
};

/** Deletes every version of a course. Returns a function that brings them back. */
export const deleteDrafts = (id: string): (() => void) => {
  const versions = listVersions(id);
  writeDrafts(
    STORAGE_KEY,
    readDrafts().filter((draft) => draftIdOf(draft) !== id),
  );
  return () => writeDrafts(STORAGE_KEY, [...versions, ...readDrafts()]);
};
