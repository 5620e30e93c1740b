const EVENTS = ['visibilitychange', 'beforeunload', 'pagehide'] as const;

/**
 * Calls `save` when the page is hidden or left. A phone can discard a hidden page without any further event,
 * and iOS never fires `beforeunload`. Returns a function that stops.
 */
export const saveWhenHidden = (save: () => void): (() => void) => {
  const listener = ({ type }: Event): void => {
    if (type !== 'visibilitychange' || document.visibilityState === 'hidden') save();
  };
  for (const type of EVENTS) window.addEventListener(type, listener, true);
  return () => {
    for (const type of EVENTS) window.removeEventListener(type, listener, true);
  };
};

/** Makes the browser ask before it unloads the page, whenever that would lose work. Returns a function that stops. */
export const askBeforeUnload = (wouldLoseWork: () => boolean): (() => void) => {
  const ask = (event: BeforeUnloadEvent): void => {
    if (wouldLoseWork()) event.preventDefault();
  };
  window.addEventListener('beforeunload', ask);
  return () => window.removeEventListener('beforeunload', ask);
};
