import { formatInteger } from '../../kit/presentation/words.ts';
import { decode, encode } from '../../sim/data/tagged-json.ts';
import { LIMITS } from '../limits.ts';
import type { Request, Response } from './request.ts';
import { IDENTITY, StepCache } from './step-cache.ts';

/** An exception in sandboxed code, as the runtime reports it. */
export interface GuestError {
  readonly message: string;
  readonly stack?: string;
  readonly line?: number;
}

type Details = Pick<Response, 'output' | 'lines'> & { readonly error?: GuestError };

/** The members of a step's `node`. */
interface StepNode {
  readonly id?: string;
  readonly peers?: readonly string[];
  readonly role?: string;
  readonly now?: number;
  readonly incarnation?: number;
}

const NO_DETAILS: Details = { output: [], lines: [] };

/** The runtime keeps this many headers, each of which has a handler's path and the constant part of `node`. */
const MAX_HEADERS = 4_096;

const headerOf = (request: Request): string => {
  if (request.kind !== 'step') return JSON.stringify({ ...request, args: undefined });
  return JSON.stringify({ ...request, args: undefined, node: { ...request.node, now: undefined } });
};

/**
 * Returns a function that runs requests through the runtime's `exchange` of text. It sends only the header
 * and fields that the runtime lacks, and answers a repeated request from a cache, unless the code read the
 * clock or drew a random number. The lists in a request must not change afterwards.
 */
export const overWire = (
  exchange: (input: string) => string,
  errorOf: (error: GuestError, output: readonly string[]) => Error,
): ((request: Request, fields: readonly string[]) => Response) => {
  const cache = new StepCache<Response>();
  const headerNumbers = new Map<string, number>();
  /** The fields that the runtime holds for each server. */
  const held = new Map<unknown, readonly string[]>();
  const listTexts = new WeakMap<object, string>();
  const textOf = (list: readonly string[]): string => {
    if (!listTexts.has(list)) listTexts.set(list, JSON.stringify(list));
    return listTexts.get(list) ?? '';
  };

  const clusters = new WeakMap<object, string>();
  const keysOf = (request: Request, args: string): readonly unknown[] => {
    if (request.kind !== 'step') return [headerOf(request), args];
    const { id = '', peers = [], role }: StepNode = request.node;
    // Every step can depend on which servers exist, as it fails if it sends to another.
    if (!clusters.has(peers)) clusters.set(peers, [id, ...peers].sort().join());
    return [textOf(request.names), clusters.get(peers), role, textOf(request.path), args];
  };

  /** Applies the runtime's changes to the fields, and checks the size of the outcome. */
  const complete = (answer: Response, request: Request, fields: readonly string[]): Response => {
    const { effects, lines, output, results: changes, returnLine } = answer;
    const isStep = request.kind === 'step';
    let results = changes;
    if (isStep && changes[0] === '') {
      const patched = [textOf(request.names), ...fields];
      for (let line = 1; line < changes.length; line += 2)
        patched[Number(changes[line]) + 1] = changes[line + 1] ?? '';
      results = patched;
    }
    const size = results.reduce(
      (sum, text, line) => (isStep && line === 0 ? 0 : sum + text.length),
      0,
    );
    if (size <= LIMITS.stateCharacters || request.kind === 'outline')
      return { results, effects, output, lines, returnLine };
    const message = `The ${isStep ? 'state' : 'result'} is too large: its JSON exceeds ${formatInteger(LIMITS.stateCharacters)} characters.`;
    throw errorOf({ message }, output);
  };

  return (request, fields) => {
    const args = request.kind === 'outline' ? '' : encode(request.args);
    const keys = keysOf(request, args);
    const {
      id,
      incarnation,
      now,
      peers = [],
    }: StepNode = request.kind === 'step' ? request.node : {};
    const fieldAt = (index: number): string =>
      index === IDENTITY ? `${id} ${incarnation} ${textOf(peers)}` : (fields[index] ?? '');
    const known = cache.get(keys, fieldAt);
    if (known !== undefined) return complete(known, request, fields);

    const name = keys.slice(0, -1).join() + fieldAt(IDENTITY);
    const isKnown = headerNumbers.has(name);
    if (!isKnown && headerNumbers.size >= MAX_HEADERS) headerNumbers.clear();
    const number = headerNumbers.get(name) ?? headerNumbers.size;
    const before = held.get(id);
    // After a failed step, it is unknown what the runtime has stored.
    held.delete(id);
    let input = `${number}\n${isKnown ? '' : headerOf(request)}\n${args}\n${now}`;
    fields.forEach((text, index) => {
      if (text !== before?.[index]) input += `\n${index}\n${text}`;
    });
    const text = exchange(input);
    const [details, returnLine = '', reads = '', effects = '', ...results] = text.split('\n');
    const { error, lines, output }: Details = details ? JSON.parse(details) : NO_DETAILS;
    if (error !== undefined) throw errorOf(error, output);
    headerNumbers.set(name, number);
    const answer: Response = {
      results,
      effects: decode(effects) as Response['effects'],
      output,
      lines,
      returnLine: returnLine === 'null' ? null : Number(returnLine),
    };
    if (reads !== 'null') cache.set(keys, fieldAt, JSON.parse(reads), answer, 2 * text.length);
    const response = complete(answer, request, fields);
    held.set(id, response.results.slice(1));
    return response;
  };
};
