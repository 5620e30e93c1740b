/** How long a unit test waits for anything before it fails. A busy computer is slow, not wrong. */
export const WAIT_MILLIS = 90_000;
