/** Read a run in which time stands still: what waits, and what the user can do next. */

export { listMessagesShown, type MessageShown } from './by-hand/messages-shown.ts';
export { deliveryOf, listTimers, nextMoveOf, stopTime } from './by-hand/moves.ts';
export { listWaiting } from './by-hand/waiting.ts';
