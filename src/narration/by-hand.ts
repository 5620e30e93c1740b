/**
 * The entry point for By hand mode, in which time stands still: the messages and timers that are waiting, and what the
 * user can do next.
 */

export { listMessagesShown, type MessageShown } from './by-hand/messages-shown.ts';
export { deliveryOf, listTimers, nextMoveOf, stopTime } from './by-hand/moves.ts';
export { listWaiting } from './by-hand/waiting.ts';
