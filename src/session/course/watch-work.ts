import { STORAGE_WARNING } from '../storage/device.ts';
import { askBeforeUnload } from '../storage/page-hidden.ts';
import { type StudentWorkStorage, useWorkStorage } from './storage.ts';

/** Returns a warning if the student's work is at risk, or else null. */
export const storageProblemOf = ({
  pendingRows,
  isOnPlatform,
  platformProblem,
}: StudentWorkStorage): string | null =>
  isOnPlatform || Object.keys(pendingRows).length === 0 ? platformProblem : STORAGE_WARNING;

/** Makes the browser ask before it unloads a page whose work the platform has refused. Returns a function that stops. */
export const guardUnsavedWork = (): (() => void) =>
  askBeforeUnload(() => useWorkStorage.getState().hasUnsentWork);

/** Calls a listener when work changes in this tab or another. Returns a function that stops. */
export const subscribeToWork = (listener: () => void): (() => void) => {
  const unsubscribe = useWorkStorage.subscribe(listener);
  window.addEventListener('storage', listener);
  return () => {
    unsubscribe();
    window.removeEventListener('storage', listener);
  };
};

/** Like `subscribeToWork`, but calls once for each batch of changes. */
export const subscribeToWorkBatched = (listener: () => void): (() => void) => {
  let isQueued = false;
  const notify = (): void => {
    if (isQueued) return;
    isQueued = true;
    queueMicrotask(() => {
      isQueued = false;
      listener();
    });
  };
  return subscribeToWork(notify);
};
