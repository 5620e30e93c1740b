import type { Copy, CopyState, Holdings } from '../../sim/protocol/copies.ts';
import {
  DECISION,
  indexPlace,
  operationCopies,
  type RequestedOperation,
  slotPlace,
  valueCopy,
} from './copy.ts';
import { lastItems, logHoldings, storeHoldings } from './holdings.ts';

/** Returns holdings that have no empty slots, such as a server's variables. Nulls are left out. */
export const plainHoldings = (...copies: readonly (Copy | null)[]): Holdings => ({
  copies: copies.filter((copy) => copy !== null),
  places: [],
});

/** Returns the holdings of a server with one decision: the value that it has decided, and any other that it holds. */
export const decisionHoldings = (decided: string | null, held: Copy | null): Holdings => ({
  ...plainHoldings(
    decided === null ? null : valueCopy(decided, 'applied'),
    held?.value === decided ? null : held,
  ),
  places: [DECISION],
});

/** Returns the holdings of a store whose copies have versions or notes. It owns every key. */
export const keyHoldings = (...copies: readonly (readonly Copy[])[]): Holdings =>
  storeHoldings([], copies.flat());

/** Returns the holdings of a server that should get every broadcast, in any order. */
export const deliveryHoldings = (copies: readonly Copy[]): Holdings => ({
  copies,
  places: [],
  ownsEverySlot: true,
});

/** Returns the copies of commands that have no position in a log yet. They share the slot with that name. */
export const unorderedCopies = (
  name: string,
  commands: readonly RequestedOperation[],
): readonly Copy[] =>
  lastItems(commands).flatMap((command) =>
    operationCopies(command, 'held', { place: slotPlace(name), note: name }),
  );

/** Returns a server's messages in order of delivery, followed by its hold-back queue and its variables. */
export const queueHoldings = <Item>(
  delivered: { readonly length: number; at(index: number): Item | undefined },
  queue: readonly Item[],
  copyOf: (item: Item, state: CopyState) => Copy,
  ...variables: readonly Copy[]
): Holdings =>
  logHoldings(
    {
      length: delivered.length + queue.length,
      queued: queue.length,
      copyAt: (index) => {
        const isDelivered = index >= 1 && index <= delivered.length;
        const item = isDelivered ? delivered.at(index - 1) : queue[index - delivered.length - 1];
        if (item === undefined) return undefined;
        return { ...copyOf(item, isDelivered ? 'applied' : 'held'), place: indexPlace(index) };
      },
    },
    variables,
  );

/** Adds `unorderedCopies` to a log. While any server has some, all have their slot, so that the rows line up. */
export const withUnordered = (log: Holdings, unordered: readonly Copy[]): Holdings => ({
  ...log,
  copies: [...log.copies, ...unordered],
  ownsEverySlot: true,
});
