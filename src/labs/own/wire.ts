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
