import * as v from 'valibot';
import { CodeError } from '../../sandbox/errors.ts';
import type { SandboxedProgram } from '../../sandbox/lab/program.ts';
import { decode } from '../../sim/data/tagged-json.ts';
import { type NoteTaker, noteCall } from './notes.ts';

/** Returns a program's exports, with `'$function'` in place of each function. */
export const outlineOf = (program: SandboxedProgram): Readonly<Record<string, unknown>> =>
  JSON.parse(program.run({ kind: 'outline' }).results[0] ?? '{}');

/** The result that a function must return: a schema, and its description, such as `true or false`. */
export interface Returns<Result> {
  readonly schema: v.GenericSchema<Result>;
  readonly text: string;
}

const SHOWN_CHARACTERS = 80;

/**
 * Returns a student's exported function, for a lab's own handlers to call. Arguments and result are
 * copied, and the call's console output becomes notes of `node`.
 * @throws CodeError if it is not exported. The returned function throws one if the call or its result is wrong
 */
export const guestFunction = <Args extends readonly unknown[], Result>(
  program: SandboxedProgram,
  name: string,
  returns: Returns<Result>,
): ((node: NoteTaker | null, ...args: Args) => Result) => {
  if (outlineOf(program)[name] !== '$function')
    throw new CodeError(`The code must export a function named ${name}.`);
  return (node, ...args) => {
    const response = program.run({ kind: 'call', path: [name], args });
    if (node !== null) noteCall(node, program, response, name);
    const [json = ''] = response.results;
    const result = v.safeParse(returns.schema, decode(json));
    if (result.success) return result.output;
    const { returnLine: line } = response;
    throw new CodeError(
      `${name} must return ${returns.text}, but it returned ${json.slice(0, SHOWN_CHARACTERS) || 'nothing'}.`,
      line === null || json === '' ? null : { file: program.file, line, column: 1 },
    );
  };
};
