import { defineProtocol } from './define-protocol.ts';

/** Defines a protocol like `defineProtocol`, and marks it as part of the library. */
export const defineBuiltIn = ((definition: never) => {
  const protocol = defineProtocol(definition);
  return Object.assign(protocol, { builtInId: protocol.id });
}) as typeof defineProtocol; // it passes on the argument of every overload
