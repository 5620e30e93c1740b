/* By the time that a page hears of Back, a link or a reload, it can no longer change the entry that it leaves.
   So the address that the entry should have had waits in this tab's storage, under the entry's ID. */
import { readTabText, writeTabText } from '../storage/local.ts';

/**
 * Stands for the entry that the tab's own page showed last. Chromium reloads an entry without its state, and so
 * without its ID, if the address changes while the reload is under way.
 */
export const LAST_ENTRY = 'last';

const keyOf = (entryId: string): string => `quorate.address.${entryId}`;

/** Saves the address at which an entry's run was left. */
export const saveFinalAddress = (entryId: string, hash: string): void =>
  writeTabText(keyOf(entryId), hash);

/** Deletes an entry's saved address. Returns it, or null if there was none. */
export const takeFinalAddress = (entryId: string): string | null => {
  const hash = readTabText(keyOf(entryId));
  writeTabText(keyOf(entryId), null);
  return hash;
};

/** Updates an entry's saved address, if it has one. A page may still write its address after its last save. */
export const refreshFinalAddress = (entryId: string, hash: string): void => {
  if (readTabText(keyOf(entryId)) !== null) saveFinalAddress(entryId, hash);
};
