import { CodeError, SandboxError } from '../../sandbox/errors.ts';
import type { SandboxedProgram } from '../../sandbox/lab/program.ts';
import { missingFieldIn, withShape } from '../../sandbox/lab/strict-reads.ts';
import { decode } from '../../sim/data/tagged-json.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { closestName } from '../../story/names.ts';
import { hasTypeOf } from '../ladder/guest-state.ts';
import { contentsOf } from '../python/tags.ts';
import { type CodeBlock, mistakeIn } from './blocks.ts';
import type { LabStateFields } from './state-fields.ts';

/** Prepares the arguments of a judge's function. */
export interface Views {
  /** Presents an object that has all its fields, such as an event. `noun` names it in an error. */
  readonly object: (noun: string, value: object) => object;
  /** Presents a server's state, or only the `watched` fields of it. */
  readonly state: (id: string, state: object, watched?: readonly string[]) => object;
}

/** One call of a function of a judge's property. */
export interface JudgeCall {
  readonly property: { readonly name: string; readonly title: string };
  readonly path: readonly string[];
  readonly args: (views: Views) => readonly unknown[];
  /** Throws an `InvariantError` if the function may not return this. */
  readonly checkResult: ((result: unknown) => void) | undefined;
}

/** Runs a function in the judge's sandbox, and returns its result. */
type CallJudge = (call: JudgeCall) => unknown;

const run = (
  program: SandboxedProgram,
  path: readonly string[],
  args: readonly unknown[],
  unsetNames?: readonly string[],
): unknown =>
  decode(
    program.run({ kind: 'call', path, args, ...(unsetNames && { unsetNames }) }).results[0] ?? '',
  );

const PLAIN_VIEWS: Views = { object: (_, value) => value, state: (_, state) => state };

/** Calls a built-in lab's judge. Tests cover it, so an exception shows a malformed state, and is a violation. */
export const callBuiltInJudge =
  (program: SandboxedProgram): CallJudge =>
  ({ args, path, property }) => {
    try {
      return run(program, path, args(PLAIN_VIEWS).map(contentsOf));
    } catch (error) {
      if (!(error instanceof CodeError)) throw error;
      const place = error.location === null ? '' : ` on line ${error.location.line} of the judge`;
      return `Checking “${property.title}” threw an exception${place}: ${error.message}`;
    }
  };

/** What a lab file says about the state of one kind of server. */
export interface ServerFields extends LabStateFields {
  /** The judge's `fields`, if the student's code decides their values. */
  readonly declared: Readonly<Record<string, unknown>>;
}

/** A lecturer's judge, and the names that it may read. */
export interface LecturerJudge {
  readonly block: CodeBlock;
  readonly fieldsOf: (id: string) => ServerFields;
  readonly unsetNames: readonly string[];
}

/** The views of one call, and the declared fields that they found missing or of another type. */
const createStrictViews = ({ fieldsOf }: LecturerJudge) => {
  const malformed: { readonly name: string; readonly sentence: string }[] = [];
  const names = new Set<string>();
  const state: Views['state'] = (id, given, watched) => {
    const { declared, optional, required } = fieldsOf(id);
    const isShown = (name: string): boolean => watched?.includes(name) ?? true;
    const values: Record<string, unknown> = { ...(contentsOf(given) as object) };
    for (const [name, example] of Object.entries(declared)) {
      const value = values[name];
      const fits =
        example === null ? value !== undefined : value !== null && hasTypeOf(example, value);
      if (fits || !isShown(name)) continue;
      const sentence = `${id}’s field ${name} is ${JSON.stringify(value)?.slice(0, 80) ?? 'missing'}, but the checks need a value like ${JSON.stringify(example)}.`;
      malformed.push({ name, sentence });
      // Reading the field now throws. Null often stands for "none yet", and counts only if the judge fails on it.
      if (value !== null) delete values[name];
    }
    for (const name of [...required, ...Object.keys(declared)]) names.add(name);
    const cleared = Object.keys(values).filter((name) => values[name] === undefined);
    const noun = watched
      ? `A state with the monitor’s fields (${watched.join(', ')})`
      : `${id}’s state`;
    return withShape(noun, values, [...optional.filter(isShown), ...cleared]);
  };
  const object: Views['object'] = (noun, value) => {
    for (const name of Object.keys(value)) names.add(name);
    return withShape(noun, value);
  };
  return { views: { object, state }, malformed, names };
};

const adviseOn = (field: string, names: readonly string[]): string => {
  if (names.includes(field)) return ' To require it of the student’s code, list it in fields.';
  const closest = closestName(field, names);
  return closest === undefined ? '' : ` Did you mean "${closest}"?`;
};

/**
 * Calls a lecturer's judge under the rule for protocol files: a mistake in a property is an error, never a verdict.
 * The returned function throws a `LabError`, or a `CodeError` if the student's code has spoilt a declared field.
 */
export const callLecturerJudge =
  (program: SandboxedProgram, judge: LecturerJudge): CallJudge =>
  ({ args, checkResult, path, property }) => {
    const { malformed, names, views } = createStrictViews(judge);
    try {
      const result = run(program, path, args(views).map(contentsOf), judge.unsetNames);
      checkResult?.(result);
      return result;
    } catch (error) {
      if (!(error instanceof InvariantError) || error instanceof SandboxError) throw error;
      const field = missingFieldIn(error.message);
      const cause = malformed.find(({ name }) => field === undefined || name === field);
      if (cause !== undefined && error instanceof CodeError) throw new CodeError(cause.sentence);
      const advice = field === undefined ? '' : adviseOn(field, [...names]);
      throw mistakeIn('its judge', judge.block, error, advice, property.name);
    }
  };
