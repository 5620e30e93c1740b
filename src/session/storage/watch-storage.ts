import { useUnsavedTexts } from './device.ts';

/** Calls a listener when another tab may have saved something. Returns a function that stops. */
export const watchOtherTabs = (listener: () => void): (() => void) => {
  // A page that Back restores from the browser's cache has missed the storage events.
  const types = ['storage', 'pageshow'];
  for (const type of types) window.addEventListener(type, listener);
  return () => {
    for (const type of types) window.removeEventListener(type, listener);
  };
};

/** Calls a listener when this tab or another saves something. Returns a function that stops. */
export const watchStorage = (listener: () => void): (() => void) => {
  const unsubscribe = useUnsavedTexts.subscribe(listener);
  const stop = watchOtherTabs(listener);
  return () => {
    unsubscribe();
    stop();
  };
};
