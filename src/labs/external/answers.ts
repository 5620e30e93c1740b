import * as v from 'valibot';
import { formatInteger } from '../../kit/presentation/words.ts';
import { LIMITS } from '../../sandbox/limits.ts';
import { isRecord } from '../../sim/data/type-guards.ts';

/* The answers of a program that speaks JSON lines. `docs/lab-files.md` is their specification. */

const TEXT = v.string('must be a string');
const TEXTS = v.array(TEXT, 'must be a list of strings');
const LINE = v.nullish(v.pipe(v.number('must be a number'), v.integer('must be a whole number')));

const STATE = v.custom<Record<string, unknown>>(isRecord, 'must be an object');

/** Any answer can also have debugging output, or be an error instead. */
const answer = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(
    {
      ...entries,
      reusable: v.nullish(v.boolean('must be true or false')),
      output: v.nullish(TEXTS),
      lines: v.nullish(v.array(v.number('must be a number'), 'must be a list of numbers')),
    },
    ({ expected }) =>
      expected === 'never'
        ? `is unknown. Use ${Object.keys(entries).join(', ')} or output`
        : 'is missing',
  );

/** The schema of the answer to each kind of request. */
export const ANSWERS = {
  describe: answer({
    functions: v.nullish(TEXTS),
    handlers: v.nullish(TEXTS),
    durable: v.nullish(TEXTS),
    roles: v.nullish(TEXTS),
    invariants: v.nullish(TEXTS),
    specification: v.nullish(TEXT),
    language: v.nullish(TEXT),
    source: v.nullish(TEXT),
  }),
  init: answer({ state: STATE }),
  step: answer({
    state: v.nullish(STATE),
    effects: v.nullish(
      v.array(v.looseObject({ line: LINE }, 'must be an object'), 'must be a list'),
    ),
  }),
  call: answer({ result: v.optional(v.unknown()), returnLine: LINE }),
};

/** The schema of an answer that reports an exception. */
export const FAILURE = answer({
  error: v.object(
    { message: TEXT, line: LINE, syntax: v.nullish(v.boolean('must be true or false')) },
    'must be an object with a message',
  ),
});

export type ProgramRequestKind = keyof typeof ANSWERS;
export type ProgramAnswer<Kind extends ProgramRequestKind> = v.InferOutput<(typeof ANSWERS)[Kind]>;

/** Returns an answer's debugging output, cut to the limits of `console.log`. */
export const outputOf = (output: readonly string[] | null | undefined): readonly string[] => {
  const { consoleLineCharacters: most, consoleLines } = LIMITS;
  const lines = (output ?? [])
    .slice(0, consoleLines)
    .map((text) => (text.length > most ? `${text.slice(0, most)}…` : text));
  return (output?.length ?? 0) > consoleLines
    ? [...lines, 'The rest of the output of this step is left out.']
    : lines;
};

/** Returns the sentence for a state or result whose JSON texts are too long, or null. */
export const sizeProblem = (texts: readonly string[], what: string): string | null =>
  texts.reduce((sum, text) => sum + text.length, 0) > LIMITS.stateCharacters
    ? `${what} is too large: its JSON exceeds ${formatInteger(LIMITS.stateCharacters)} characters.`
    : null;
