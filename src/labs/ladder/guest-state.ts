import type { NodeState, ServerState } from '../../kit/internal.ts';
import type { NodeBehaviour } from '../../kit/node/types.ts';
import { CodeError } from '../../sandbox/errors.ts';
import type { GuestTypes } from '../guest/node.ts';

/** The state of a student's server, as monitors see it, with the fields that some task fixes. */
export type GuestState = ServerState<GuestTypes> & {
  readonly [Field in 'outcomes' | 'currentTerm' | 'log' | 'commitIndex']?: unknown;
};

/** Returns a server's state, or null for a client's state or for null. */
export const readGuest = (state: NodeState | null): GuestState | null => {
  const context = state?.context as GuestState | undefined; // a client's context has no `self`
  return context?.self === undefined ? null : context;
};

/** Whether a value has the type of an example. Lists and other objects count as two types. */
export const hasTypeOf = (example: unknown, value: unknown): boolean =>
  typeof value === typeof example && Array.isArray(value) === Array.isArray(example);

/** Makes a student's server refuse to start unless it has these fields, each of its example's type. */
export const requiringFields = (
  guest: NodeBehaviour<GuestTypes>,
  examples: Readonly<Record<string, unknown>>,
): NodeBehaviour<GuestTypes> => ({
  ...guest,
  initialState(input) {
    const state = guest.initialState(input);
    for (const [name, example] of Object.entries(examples)) {
      if (!hasTypeOf(example, state?.[name]))
        throw new CodeError(
          `The checks read the field ${name}, so initialState must return it, as in ${name}: ${JSON.stringify(example)}.`,
        );
    }
    return state;
  },
});
