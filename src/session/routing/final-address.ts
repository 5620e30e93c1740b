/* By the time that a page hears of Back, a link or a reload, it can no longer change the entry that it leaves.
   So the address that the entry should have had waits in this tab's storage, under the entry's ID. */

/**
 * Stands for the entry that the tab's own page showed last. Chromium reloads an entry without its state, and so
 * without its ID, if the address changes while the reload is under way.
 */
export const LAST_ENTRY = 'last';

const withStorage = (entryId: string, use: (key: string) => unknown): void => {
  try {
    use(`quorate.address.${entryId}`);
  } catch {
    // Without storage, an entry opens the address that it has.
  }
};

/** Saves the address at which an entry's run was left. */
export const saveFinalAddress = (entryId: string, hash: string): void =>
  withStorage(entryId, (key) => sessionStorage.setItem(key, hash));

/** Deletes an entry's saved address. Returns it, or null if there was none. */
export const takeFinalAddress = (entryId: string): string | null => {
  let hash: string | null = null;
  withStorage(entryId, (key) => {
    hash = sessionStorage.getItem(key);
    sessionStorage.removeItem(key);
  });
  return hash;
};

/** Updates an entry's saved address, if it has one. A page may still write its address after its last save. */
export const refreshFinalAddress = (entryId: string, hash: string): void => {
  if (takeFinalAddress(entryId) !== null) saveFinalAddress(entryId, hash);
};
