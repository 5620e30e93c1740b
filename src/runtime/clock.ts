/** Returns real time in milliseconds, from an arbitrary origin. */
export type Clock = () => number;

let clock: Clock = () => performance.now();

/** Reads the page's one clock. It may decide when a result arrives, but never what the result is. */
export const readClock: Clock = () => clock();

/** Replaces the page's clock. Unit tests inject one that stands still. */
export const setClock = (replacement: Clock): void => {
  clock = replacement;
};
