import * as v from 'valibot';
import { CodeError } from '../../sandbox/errors.ts';
import { isRecord } from '../../sim/data/type-guards.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { LabError } from '../lab.ts';
import type { JsonLineExchange } from './program.ts';

/** The answers that a program gave in one run, as JSON. It is data: playing it runs no code. */
export type Recording = string;

/** The requests' hashes, joined; each request's index in `answers`; and the distinct answers. */
const RECORDING = v.object({
  keys: v.string(),
  indices: v.array(v.number()),
  answers: v.array(v.unknown()),
});

const KEY_DIGITS = 10;
const keyOf = (request: string): string => hashOf(request).slice(0, KEY_DIGITS);

/** A reusable answer does not depend on the clock or the seed. */
const timeless = (request: string): string => request.replace(/,"nowMs":[^,]*,"seed":\d+/, '');

/** Leaves out the fields that a step did not change, so that most answers repeat an earlier one. */
const shorten = (request: string, line: string): unknown => {
  try {
    const [{ state: before }, answer] = [JSON.parse(request), JSON.parse(line)];
    if (!isRecord(answer)) return line;
    if (!isRecord(before) || !isRecord(answer['state'])) return answer;
    const changed = Object.entries(answer['state']).filter(
      ([name, value]) => JSON.stringify(value) !== JSON.stringify(before[name]),
    );
    return { ...answer, state: Object.fromEntries(changed) };
  } catch {
    return line;
  }
};

/** Returns the recording of a program's answers to its requests. */
export const recordingOf = (exchanges: ReadonlyMap<string, string>): Recording => {
  const answers = new Map<string, number>();
  const indices = new Map<string, number | undefined>();
  for (const [request, line] of exchanges) {
    const answer = shorten(request, line);
    const text = JSON.stringify(answer);
    if (!answers.has(text)) answers.set(text, answers.size);
    const isReusable = isRecord(answer) && answer['reusable'] === true;
    indices.set(keyOf(isReusable ? timeless(request) : request), answers.get(text));
  }
  return `{"keys":"${[...indices.keys()].join('')}","indices":[${[...indices.values()]}],"answers":[${[...answers.keys()]}]}`;
};

const parse = (recording: Recording) => {
  try {
    return v.parse(RECORDING, JSON.parse(recording));
  } catch {
    throw new LabError(
      'The recorded run in this link is damaged. Copy the whole link and try again.',
    );
  }
};

/**
 * Returns the code that the recorded program sent with its description, if any.
 * @throws LabError if the recording is malformed
 */
export const recordedSource = (recording: Recording): string | null => {
  const [description] = parse(recording).answers;
  const source = isRecord(description) ? description['source'] : null;
  return typeof source === 'string' ? source : null;
};

/**
 * Answers requests from a recording.
 * @throws LabError if the recording is malformed
 */
export const recordedExchange = (recording: Recording): JsonLineExchange => {
  const { answers, indices, keys } = parse(recording);
  const recorded = new Map(
    indices.map((answer, index) => [
      keys.slice(index * KEY_DIGITS, (index + 1) * KEY_DIGITS),
      answers[answer],
    ]),
  );
  return (request) => {
    const answer = recorded.get(keyOf(request)) ?? recorded.get(keyOf(timeless(request)));
    if (answer === undefined)
      throw new CodeError(
        'This step is not in the recording, which has only the run that failed. Your program does not run in the page, so rewind or undo your change.',
      );
    return typeof answer === 'string' ? answer : JSON.stringify(answer);
  };
};
