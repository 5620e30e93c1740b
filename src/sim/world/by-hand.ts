import { isServerId } from '../data/identifiers.ts';
import type { Micros } from '../data/time.ts';
import { getNode, type QueuedMessage, type WorldState } from './state.ts';
import { stopTimers } from './timers.ts';

/** By hand, a message that does not wait takes this long on any link, so that the clocks hardly move. */
export const PASSAGE_MICROS: Micros = 100;

/** `deliverAll` ends after this many messages, because a token may circle forever. */
const MAX_DELIVERED_AT_ONCE = 300;

/** A waiting message is drawn about this far along its link, and goes on from there. */
const WAITING_SHARE = 0.6;

/** Returns whether a message arrives without waiting for the user, and counts it if `deliverAll` lets it through. */
export const passes = (
  world: WorldState,
  { from, to }: Pick<QueuedMessage, 'from' | 'to'>,
): boolean => {
  const { standstill } = world;
  if (standstill === null) return false;
  const status = getNode(world, to)?.status;
  if (status === 'down' || status === 'removed') return true;
  if (!standstill.holdsClients && !(isServerId(from) && isServerId(to))) return true;
  if (standstill.passCount === 0) return false;
  world.standstill = { ...standstill, passCount: standstill.passCount - 1 };
  return true;
};

/** Takes the waiting messages out of the queue, oldest first. */
const takeWaiting = ({ queue }: WorldState): readonly QueuedMessage[] =>
  queue
    .remove((item) => item.kind === 'message' && item.diesAtMicros === null && !item.isTold)
    .filter((item) => item.kind === 'message')
    .sort((one, other) => one.cause - other.cause || one.order - other.order);

/** Sends on the waiting messages that need not wait any longer. */
export const letPass = (world: WorldState): void => {
  const dueMicros = world.nowMicros + PASSAGE_MICROS;
  for (const item of takeWaiting(world))
    world.queue.push(
      passes(world, item)
        ? { ...item, arrivesAtMicros: dueMicros, dueMicros, isTold: true, order: world.order++ }
        : item,
    );
};

/** Stops the timers, and makes messages wait. */
export const beginStandstill = (world: WorldState, holdsClients: boolean): void => {
  const sinceMicros = world.standstill?.sinceMicros ?? world.nowMicros;
  if (world.standstill === null) stopTimers(world);
  world.standstill = { holdsClients, passCount: 0, sinceMicros };
  letPass(world);
};

/** Delivers the waiting messages and those that they cause, oldest first, until the next action. */
export const deliverAll = (world: WorldState): void => {
  world.standstill &&= { ...world.standstill, passCount: MAX_DELIVERED_AT_ONCE };
  letPass(world);
};

/** Lets the waiting messages travel the rest of their links, in the order in which they were sent. */
export const sendWaitingOn = (world: WorldState): void => {
  const { nowMicros } = world;
  for (const item of takeWaiting(world)) {
    const link = getNode(world, item.from)?.links[item.toPlace];
    const dueMicros = nowMicros + (link?.settings.latencyMicros[0] ?? 0);
    if (link) link.lastArrivalMicros = Math.max(link.lastArrivalMicros, dueMicros);
    const delayed = { atMicros: nowMicros, share: WAITING_SHARE };
    const order = world.order++;
    world.queue.push({ ...item, arrivesAtMicros: dueMicros, delayed, dueMicros, order });
  }
};
