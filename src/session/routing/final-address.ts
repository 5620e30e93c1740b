/*
 * By the time that a page learns of Back, a link or a reload, it can no longer change the history entry that it is
 * leaving. So the address that the entry should have had is saved in this tab's session storage, under the entry's ID.
 */
import { readSessionStorage, writeSessionStorage } from '../storage/local.ts';

/**
 * The ID under which the address of the last history entry shown is also saved. It is needed because Chromium reloads
 * an entry without its state, and so without its ID, if the address changes while the reload is under way.
 */
export const LAST_HISTORY_ENTRY = 'last';

const keyOf = (entryId: string): string => `quorate.address.${entryId}`;

/** Saves the address at which an entry's run was left. */
export const saveLastAddressOfHistoryEntry = (entryId: string, hash: string): void =>
  writeSessionStorage(keyOf(entryId), hash);

/** Deletes an entry's saved address. Returns it, or null if there was none. */
export const takeLastAddressOfHistoryEntry = (entryId: string): string | null => {
  const hash = readSessionStorage(keyOf(entryId));
  writeSessionStorage(keyOf(entryId), null);
  return hash;
};

/** Updates an entry's saved address, if it has one. A page may still write its address after its last save. */
export const refreshLastAddressOfHistoryEntry = (entryId: string, hash: string): void => {
  if (readSessionStorage(keyOf(entryId)) !== null) saveLastAddressOfHistoryEntry(entryId, hash);
};
