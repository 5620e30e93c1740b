/* The page names a server's state by its encoding, so the sandbox needs to remember nothing. It only saves decoding. */
import { deepFreeze } from '../../../sim/machine/frozen.ts';
import { decodeTrusted, encode } from '../codec.ts';
import { TextCache } from '../text-cache.ts';

const CACHED_CHARACTERS = 500_000;

const states = new TextCache<object>(CACHED_CHARACTERS);

/** The objects in states that have several references. */
export const aliased = new WeakSet<object>();

/** Returns the frozen state with this encoding. */
export const stateOf = (text: string): object =>
  states.get(text) ?? states.set(text, deepFreeze(decodeTrusted(text, { aliased }) as object));

/** Encodes a state that a step has produced. */
export const textOf = (state: object): string => {
  const text = encode(state);
  states.set(text, deepFreeze(state));
  return text;
};
