/*
 * The script that runs in QuickJS before a student's code. A call is lines of text, which `wire.ts` writes and reads.
 * A module is evaluated afresh for every call, unless it only declares functions and plain constants.
 */
import type { GuestError } from '../wire.ts';
import { API, importName } from './api.ts';
import { harden, lockBuiltIns } from './built-ins.ts';
import { createConsole } from './console.ts';
import { createConstantGuard } from './constants.ts';
import { decode, encode } from './json.ts';
import { refuseMissingFields } from './missing-fields.ts';
import { createNodeFactory } from './node.ts';
import { createServerStates, type StepHeader } from './server-states.ts';
import { createStep, type Host, type StepRecord } from './step.ts';

/** A compiled module, from `source/compile.ts`. It returns its values if it may be frozen and reused. */
type Evaluate = (exports: object, ...runtime: unknown[]) => unknown[] | undefined;

/** The constant part of a request. The host sends it once, and then only its number. */
type Header =
  | { readonly kind: 'outline' }
  | { readonly kind: 'call'; readonly path: readonly string[]; readonly unsetNames?: string[] }
  | StepHeader;

type Input = [number: string, header: string, args: string, nowMicros: string, ...fields: string[]];
const FIRST_FIELD_LINE = 4;

/** Returns the exported function at a path such as `default.states.leader.ping`, and records its next states. */
const findFunction = (
  exports: object,
  path: readonly string[],
  record: StepRecord,
): ((...args: unknown[]) => unknown) => {
  let entry: unknown = exports;
  for (let index = 0; index < path.length; index++)
    entry = (entry as Record<string, unknown> | undefined)?.[path[index] as string];
  const found: unknown = Array.isArray(entry) ? entry[0] : entry;
  if (Array.isArray(entry)) record.targets = entry[1];
  else record.targets = path[1] === 'enter' ? null : {};
  if (typeof found !== 'function')
    throw new Error(`The code must export a function named ${path.at(-1)}.`);
  return found as (...args: unknown[]) => unknown;
};

const outline = (_: string, value: unknown): unknown =>
  typeof value === 'function' ? '$function' : value;

const describeError = (thrown: unknown): GuestError => {
  if (thrown instanceof Error)
    return {
      message: String(thrown.name === 'Error' ? thrown.message : thrown),
      stack: String(thrown.stack),
    };
  return { message: thrown === null ? 'out of memory' : `The code threw ${String(thrown)}` };
};

const writeReply = (record: StepRecord, error: GuestError | undefined, results: string): string => {
  const { lines, output, returnLine, reads, isRepeatable, effects } = record;
  const details =
    error || lines || output.length > 0
      ? JSON.stringify({ error, output, lines: [...(lines ?? [])] })
      : '';
  return `${details}\n${returnLine}\n${isRepeatable ? `[${reads}]` : null}\n[${effects}]\n${results}`;
};

/** Prepares the sandbox, and returns the function that answers a call for a compiled module. */
export const start = (
  random: Host['random'],
  isOverdue: Host['isOverdue'],
  call: Host['call'],
): ((evaluate: Evaluate, input: string) => string) => {
  const step = createStep(isOverdue);
  const { record, tick, ran, returned } = step;
  const constants = createConstantGuard(record);
  const { methods, getters, createNode } = createNodeFactory(step, { random, isOverdue, call });
  const withState = createServerStates(record);
  const builtIns = lockBuiltIns(createConsole(step), [API, methods, getters]);
  const headers: Header[] = [];
  let frozenExports: object | undefined;

  const load = (evaluate: Evaluate): object => {
    const isThawed = constants.isThawed();
    if (frozenExports !== undefined && !isThawed) return frozenExports;
    const exports = {};
    const values = evaluate(exports, importName, tick, ran, returned, constants.calls);
    if (values === undefined || isThawed) return exports;
    harden(new Set([exports, ...values]), builtIns);
    frozenExports = exports;
    return exports;
  };

  const perform = (exports: object, input: Input): string => {
    if (input[1] !== '') headers[Number(input[0])] = JSON.parse(input[1]);
    const header = headers[Number(input[0])] as Header;
    if (header.kind === 'outline') return JSON.stringify(exports, outline);
    const run = findFunction(exports, header.path, record);
    const args = decode(input[2]) as unknown[];
    if (header.kind === 'step')
      return withState(header, input, FIRST_FIELD_LINE, (state) =>
        run(createNode(header.node, Number(input[3]), state), ...args),
      );
    if (header.unsetNames) refuseMissingFields(args, header.unsetNames);
    return encode(run(...args));
  };

  return (evaluate, input) => {
    step.begin();
    let results = '';
    let error: GuestError | undefined;
    try {
      results = constants.explainingChanges(() =>
        perform(load(evaluate), input.split('\n') as Input),
      );
    } catch (thrown) {
      error = describeError(thrown);
    }
    return writeReply(record, record.stopped ?? error, results);
  };
};
