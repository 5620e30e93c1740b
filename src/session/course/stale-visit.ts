/**
 * The time without input after which a visit is stale, because the student may have worked on another device meanwhile.
 * A hidden page receives no input.
 */
export const STALE_VISIT_MINUTES = 5;

const INPUT_EVENTS = ['keydown', 'pointerdown', 'pointermove', 'wheel'];

/**
 * Watches the user's input, and returns a function that says whether the visit is stale. Once stale, a visit stays
 * stale. It reads the time of day, because timers stop while a device sleeps.
 */
export const watchVisitStaleness = (onStale: () => void, signal: AbortSignal): (() => boolean) => {
  let usedAtMillis = Date.now();
  let wasStale = false;
  const isStale = (): boolean => {
    if (wasStale || Date.now() - usedAtMillis < STALE_VISIT_MINUTES * 60_000) return wasStale;
    wasStale = true;
    onStale();
    return true;
  };
  const noteInput = (): void => {
    if (!isStale()) usedAtMillis = Date.now();
  };
  for (const type of INPUT_EVENTS)
    window.addEventListener(type, noteInput, { capture: true, passive: true, signal });
  return isStale;
};
