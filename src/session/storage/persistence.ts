import { createGlobalStore } from '../../runtime/stores.ts';

/** Whether the browser has agreed to keep this site's storage until the user deletes it. */
export const usePersistence = createGlobalStore<'unasked' | 'asking' | 'granted' | 'refused'>(
  () => 'unasked',
);

/** Asks for persistent storage, once per visit. Firefox prompts the user, so ask only when there is progress to keep. */
export const requestPersistence = async (): Promise<void> => {
  if (usePersistence.getState() !== 'unasked') return;
  usePersistence.setState('asking');
  try {
    usePersistence.setState((await navigator.storage.persist()) ? 'granted' : 'refused');
  } catch {
    // Plain http and sandboxed frames cannot ask.
    usePersistence.setState('refused');
  }
};
