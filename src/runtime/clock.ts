/** Returns real time in milliseconds, from an arbitrary origin. */
export type Clock = () => number;

/** The source of real time. Unit tests replace `read` with a clock that stands still. */
export const clockSource: { read: Clock } = { read: () => performance.now() };

/** Reads the page's one clock. It may decide when a result arrives, but never what the result is. */
export const readClock: Clock = () => clockSource.read();
