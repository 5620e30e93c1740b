import { isDeepStrictEqual } from 'node:util';
import { BadInput } from '../../../check/recorded/located.ts';
import { UsageError } from '../../../cli/command.ts';
import { loadProtocol, protocols } from '../../../protocols/index.ts';
import { BlankError } from '../../../sim/changes/failures.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { ProtocolError, ScenarioError } from '../../../sim/scenario/errors.ts';
import { InputError } from '../../../text/input-error.ts';
import type { Mutator } from './mutate.ts';

/** An error that a reader returned instead of throwing it. */
class Refusal extends Error {}

/** The error of a value that is printed and then read back differently. */
export class ReadBackError extends Error {}

/** Whether an error is one with which the product answers bad input. */
export const isRefusal = (error: unknown): error is Error =>
  (!(error instanceof ProtocolError) || error.cause instanceof BlankError) &&
  [Refusal, InputError, BadInput, UsageError, ScenarioError].some((kind) => error instanceof kind);

/** A parser of text that users type or receive, with valid samples of that text. */
export interface ParserWithSamples {
  readonly name: string;
  readonly samples: () => readonly string[] | Promise<readonly string[]>;
  readonly mutate: Mutator;
  /** Reads a text, or throws. Returns a function that uses the value, for example by printing or running it. */
  readonly read: (text: string) => Promise<() => unknown>;
}

/** Creates a reader from a parser and a function that uses its result. */
export const defineReader = <Value>(
  name: string,
  samples: ParserWithSamples['samples'],
  mutate: Mutator,
  read: (text: string) => Value | Promise<Value>,
  use: (value: Value, text: string) => unknown = () => {},
): ParserWithSamples => ({
  name,
  samples,
  mutate,
  read: async (text) => {
    const value = await read(text);
    return () => use(value, text);
  },
});

/** Throws an error that a parser has returned. */
export const refuse = (sentence: string): never => {
  throw new Refusal(sentence);
};

const findDifference = (one: unknown, other: unknown, path = ''): string | null => {
  if (isDeepStrictEqual(one, other)) return null;
  if (typeof one !== 'object' || typeof other !== 'object' || !one || !other)
    return `${path}\n${JSON.stringify(one)} became ${JSON.stringify(other)}`;
  const [a, b] = [new Map(Object.entries(one)), new Map(Object.entries(other))];
  for (const key of new Set([...a.keys(), ...b.keys()])) {
    const found = findDifference(a.get(key), b.get(key), `${path}.${key}`);
    if (found !== null) return found;
  }
  return null;
};

/** Throws unless `again`, which prints a value in a form and parses it, returns the same value. */
export const expectReadBack = async (
  form: string,
  value: unknown,
  again: () => unknown,
): Promise<void> => {
  let read: unknown;
  try {
    read = await again();
  } catch (error) {
    throw isRefusal(error)
      ? new ReadBackError(`printed ${form} is refused: ${error.message}`)
      : error;
  }
  const difference = findDifference(value, read);
  if (difference !== null) throw new ReadBackError(`printed ${form} differs at ${difference}`);
};

/** Loads every built-in protocol. */
export const allProtocols = async (): Promise<readonly Protocol[]> =>
  (await Promise.all(protocols.map(({ id }) => loadProtocol(id)))).flatMap((each) => each ?? []);
