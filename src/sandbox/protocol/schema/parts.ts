/*
 * This folder is the one schema of all that leaves the sandbox. Texts are short and plain, colours are named,
 * and nothing has an address. A definition with another member is refused; a result loses it.
 */
import * as v from 'valibot';
import { isRecord } from '../../../sim/data/type-guards.ts';
import { MACHINE_LIMITS } from '../limits.ts';
import type { Address } from '../wire.ts';

type Call = <Output>(
  args: readonly unknown[],
  result: v.GenericSchema<unknown, Output>,
  name: string,
) => Output;

/** A function in the sandbox. It can be called only with a schema for its result. */
export class RemoteFunction {
  readonly address: Address;
  /** What a chart shows of a guard or action. */
  readonly shown: Readonly<Record<string, unknown>>;
  readonly call: Call;

  constructor(address: Address, shown: RemoteFunction['shown'], call: Call) {
    this.address = address;
    this.shown = shown;
    this.call = call;
  }
}

const MAX_ITEMS = 2_000;

/** A function whose results have a schema. `name` stands for it in errors. */
export const callable = <Output>(name: string, result: v.GenericSchema<unknown, Output>) =>
  v.pipe(
    v.instance(RemoteFunction, 'a function'),
    v.transform(
      (remote) =>
        (...args: readonly unknown[]): Output =>
          remote.call(args, result, name),
    ),
  );

/** In a command's report, a line break could add a line, and a carriage return overwrite one. */
const LINE_BREAKS = /[\n\v\f\r\u2028\u2029]+/g;

const oneLine = v.transform((each: string) => each.replace(LINE_BREAKS, ' '));

const limited = (characters: number) =>
  v.pipe(v.string('text'), v.maxLength(characters, `text of at most ${characters} characters`));

const shortened = (characters: number) =>
  v.pipe(
    v.string('text'),
    oneLine,
    v.transform((each) => (each.length > characters ? `${each.slice(0, characters - 1)}…` : each)),
  );

/** An ID or another name. A run may depend on it, so it stays as it is. */
export const name = limited(MACHINE_LIMITS.nameCharacters);
/** A list of names, such as the path of a state. */
export const path = limited(MACHINE_LIMITS.textCharacters);
/** A title or label in a definition. */
export const title = v.pipe(name, oneLine);
/** A description in a definition. */
export const text = v.pipe(limited(MACHINE_LIMITS.textCharacters), oneLine);
/** Words that are computed during a run, which is not stopped for their length. */
export const label = shortened(MACHINE_LIMITS.nameCharacters);
export const sentence = shortened(MACHINE_LIMITS.textCharacters);

export const number = v.pipe(v.number('a number'), v.finite('a finite number'));
export const micros = v.pipe(number, v.minValue(0, 'a time that is not negative'));
export const flag = v.boolean('true or false');
/** The result of a predicate, which need not be a boolean. */
export const truth = v.pipe(v.unknown(), v.transform(Boolean));
export const primitive = v.nullish(
  v.union([sentence, number, flag], 'text, a number, true or false'),
);
export const parameterValue = v.union(
  [limited(MACHINE_LIMITS.textCharacters), number, flag],
  'text, a number, true or false',
);

/** A whole number up to a maximum. The page may loop that often. */
export const count = (maximum = 1_000_000) => {
  const expected = `a whole number from 0 to ${maximum}`;
  return v.pipe(
    v.number(expected),
    v.integer(expected),
    v.minValue(0, expected),
    v.maxValue(maximum, expected),
  );
};

export const oneOf = <const Options extends readonly string[]>(...options: Options) =>
  v.picklist(options, `one of ${options.join(', ')}`);

export const list = <Item extends v.GenericSchema>(item: Item, maximum = MAX_ITEMS) =>
  v.pipe(v.array(item, 'a list'), v.maxLength(maximum, `a list of at most ${maximum} items`));

/** An object with any keys. Valibot's own `record` drops `constructor` and `prototype`, which may name a state or an event. */
export const record = <Value extends v.GenericSchema>(value: Value, maximum = MAX_ITEMS) =>
  v.pipe(
    v.custom<object>((given) => typeof given === 'object' && given !== null, 'an object'),
    v.transform((given) => new Map(Object.entries(given).filter(([key]) => key !== '__proto__'))),
    v.maxSize(maximum, `an object with at most ${maximum} entries`),
    v.map(name, value),
    v.transform((entries): Record<string, v.InferOutput<Value>> => Object.fromEntries(entries)),
  );

type Optional<Entries extends v.ObjectEntries> = {
  [Key in keyof Entries]: v.OptionalSchema<Entries[Key], undefined>;
};

/** Makes entries optional. */
export const optional = <Entries extends v.ObjectEntries>(entries: Entries): Optional<Entries> =>
  v.partial(v.object(entries)).entries as Optional<Entries>;

/** A part of a result, without the members that are not listed. */
export const shape = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.object(entries, 'an object');

/** A part of a definition, which may have no other members. */
export const options = <Entries extends v.ObjectEntries>(entries: Entries) =>
  v.strictObject(optional(entries), 'an object');

/** Checks a value without copying it, because the order of its keys is part of a run's fingerprint. */
export const verbatim = <Value>(schema: v.GenericSchema, expected: string) =>
  v.custom<Value>((value) => v.is(schema, value), expected);

const hasFunction = (value: unknown): boolean =>
  value instanceof RemoteFunction ||
  (typeof value === 'object' &&
    value !== null &&
    // The objects of a step are frozen, and were decoded without functions.
    !Object.isFrozen(value) &&
    (Symbol.iterator in value ? [...(value as Iterable<unknown>)] : Object.values(value)).some(
      hasFunction,
    ));

/** Any data, which the page only compares and formats. The codec bounds its size. */
export const data = v.custom<unknown>((value) => !hasFunction(value), 'data without functions');

/** An object of any data. */
export const fields = v.pipe(
  data,
  v.check((value) => isRecord(value), 'an object'),
);

export const nodeIds = list(name, 4 * MACHINE_LIMITS.servers);

export const colour = v.union(
  [
    oneOf('neutral', 'accent', 'good', 'bad', 'caution', 'active', 'done'),
    shape({ epoch: v.nullable(number) }),
    shape({ value: label }),
  ],
  'a named colour, such as "good", or { epoch } or { value }',
);

/** A citation keeps its words and loses its address. */
export const citation = shape({ paper: text, section: v.optional(text, '') });

const USE_THE_COMMAND = 'Remove it, or use the command: quorate serve --protocol FILE.';

/** Words the first way in which `subject` does not fit its schema. */
export const describeIssue = (issue: v.BaseIssue<unknown>, subject: string): string => {
  const keys = v.getDotPath(issue)?.slice(0, 2 * MACHINE_LIMITS.nameCharacters);
  const isUnsupported = issue.expected === 'never' || issue.expected === 'undefined';
  if (keys && (isUnsupported || issue.input instanceof RemoteFunction))
    return `The page cannot run "${keys}". ${USE_THE_COMMAND}`;
  if (!keys) return `${subject} must be ${issue.message}.`;
  return issue.input === undefined
    ? `${subject} lacks "${keys}".`
    : `${subject} has a wrong "${keys}", which must be ${issue.message}.`;
};
