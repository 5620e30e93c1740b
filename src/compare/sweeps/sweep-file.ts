import * as v from 'valibot';
import { ENGINE_REVISION } from '../../scenario/engine-revision.ts';
import { detectFileKind, wrongKindMessages } from '../../scenario/files/file-kind.ts';
import { findJsonError } from '../../scenario/files/json.ts';
import { drawingForms, type Sweep } from '../../sim/protocol/sweep.ts';
import { cleanText } from '../../text/clean-text.ts';

const text = v.pipe(v.string('a text'), v.nonEmpty('a text'));
const number = v.pipe(v.number('a number'), v.finite('a number'));
const record = v.record(v.string(), v.unknown(), 'an object');
const some = <Item extends v.GenericSchema>(item: Item, most: number) => {
  const expected = `a list of 1 to ${most}`;
  return v.pipe(v.array(item, expected), v.minLength(1, expected), v.maxLength(most, expected));
};
const whole = (most: number) => {
  const expected = `a whole number from 1 to ${most}`;
  return v.pipe(
    v.number(expected),
    v.integer(expected),
    v.minValue(1, expected),
    v.maxValue(most, expected),
  );
};

const level = v.strictObject({ label: text, value: v.exactOptional(number), set: record });
const factor = v.strictObject({
  name: text,
  unit: v.exactOptional(v.string('a text')),
  levels: some(level, 100),
});
const moment = v.strictObject({
  path: text,
  betweenMicros: v.tuple([number, number], 'two moments in microseconds'),
});
const figure = v.strictObject({
  at: v.array(text, 'a list of levels'),
  measure: text,
  statistic: v.picklist(['mean', 'median', 'greatest'], 'mean, median or greatest'),
  value: number,
  tolerance: number,
  source: text,
  note: v.exactOptional(text),
});

const drawn = v.strictObject({
  measure: v.exactOptional(text),
  form: v.exactOptional(v.picklist(drawingForms, 'cumulative, bands, heat or bars')),
  logarithmic: v.exactOptional(v.boolean('true or false')),
});

const schema = v.strictObject({
  title: text,
  question: v.optional(v.string('a text'), ''),
  scenario: v.union(
    [text, record],
    'a name such as raft/playground, a story as text, or an object',
  ),
  vary: some(factor, 2),
  random: v.exactOptional(v.array(moment, 'a list')),
  trials: whole(100_000),
  measures: some(text, 20),
  published: v.exactOptional(v.array(figure, 'a list')),
  drawn: v.exactOptional(drawn),
  engineRevision: v.exactOptional(whole(ENGINE_REVISION)),
});

/** A parsed sweep, or an error message. */
export type ReadSweep =
  | { readonly kind: 'sweep'; readonly sweep: Sweep }
  | { readonly kind: 'problem'; readonly sentence: string };

const problem = (sentence: string): ReadSweep => ({ kind: 'problem', sentence });

/** Parses a sweep from JSON. Never throws. */
export const readSweep = (given: string): ReadSweep => {
  const kind = detectFileKind(given);
  if (!['sweep', 'unknown'].includes(kind)) return problem(wrongKindMessages[kind]);
  const json = cleanText(given);
  const error = findJsonError(json);
  if (error !== null) {
    const { line, column, expected } = error;
    return problem(`This is not JSON: line ${line}, column ${column}: expected ${expected}.`);
  }
  const value: unknown = JSON.parse(json);
  if (Array.isArray(value)) return problem('The sweep must be an object, not a list.');
  const read = v.safeParse(schema, value, { abortEarly: true });
  return read.success
    ? { kind: 'sweep', sweep: read.output }
    : problem(whatIsWrong(read.issues[0]));
};

const whatIsWrong = (issue: v.BaseIssue<unknown>): string => {
  const place = v.getDotPath(issue);
  if (issue.type !== 'strict_object') return `${place ?? 'The sweep'} must be ${issue.message}.`;
  if (issue.expected === 'never') return `A sweep has no ${place}.`;
  return issue.expected === 'Object'
    ? `${place ?? 'The sweep'} must be an object.`
    : `The sweep lacks ${place}.`;
};

/** Returns a sweep as it is stored: with the revision of the engine that runs it. */
export const stateEngine = (sweep: Sweep): Sweep => ({
  ...sweep,
  engineRevision: sweep.engineRevision ?? ENGINE_REVISION,
});

/** Returns a sweep that runs under the current engine. */
export const omitEngine = ({ engineRevision: _, ...sweep }: Sweep): Sweep => sweep;

/** Serialises a sweep as a JSON file. */
export const formatSweep = (sweep: Sweep): string => `${JSON.stringify(sweep, null, 2)}\n`;
