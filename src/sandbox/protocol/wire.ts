import type { NodeId } from '../../sim/data/identifiers.ts';

/** A function in the sandbox: one of the definition, or one in the result of a call, which can be repeated. */
export interface Address {
  readonly index: number;
  readonly call?: string;
}

/** A function of the page in a call's arguments. `where` takes a function, so the sandbox answers it from the running servers. */
export type Callback =
  | { readonly index: number }
  | { readonly where: readonly { readonly id: NodeId; readonly state: unknown }[] };

/** The messages of the errors for a request that reaches a limit. The last two are those of QuickJS. */
export const OUT_OF_FUEL = 'out of fuel';
export const OUT_OF_MEMORY = 'out of memory';
export const STACK_OVERFLOW = 'stack overflow';

/** Returns whether a reply is the error for a full memory. */
export const isOutOfMemory = (reply: string): boolean =>
  reply.startsWith(`!{"message":"${OUT_OF_MEMORY}"`);

/** A key's new value in a collection, or its removal. In a `SharedList`, a removal ends the list at that index. */
export type CollectionChange = readonly [key: unknown, value: unknown] | readonly [key: unknown];

/** A collection as the changes to an earlier one. */
export interface Revision {
  readonly original: object;
  readonly changes: readonly CollectionChange[];
}

/** The line before a request that empties the sandbox's table of objects. Each other such line defines one of them. */
export const FORGET = '=';

/** The character before each attachment of a request. JSON has none. */
export const ATTACHMENT = '\t';
