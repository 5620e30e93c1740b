import { createGlobalStore } from '../../runtime/stores.ts';

/** Whether the browser has agreed to keep this site's storage until the user deletes it. */
export const useStoragePersistence = createGlobalStore<
  'unasked' | 'asking' | 'granted' | 'refused'
>(() => 'unasked');

/** Asks for persistent storage, once per visit. Firefox prompts the user, so ask only when there is progress to keep. */
export const requestStoragePersistence = async (): Promise<void> => {
  if (useStoragePersistence.getState() !== 'unasked') return;
  useStoragePersistence.setState('asking');
  try {
    useStoragePersistence.setState((await navigator.storage.persist()) ? 'granted' : 'refused');
  } catch {
    // Plain http and sandboxed frames cannot ask.
    useStoragePersistence.setState('refused');
  }
};
