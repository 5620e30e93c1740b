import { isDeepStrictEqual } from 'node:util';
import { isRecord } from '../../../sim/data/type-guards.ts';
import { excerpt } from '../../../text/characters.ts';

/** A program's misbehaviour, in the form of the `error` of an answer. */
export interface ProgramMisbehaviour {
  readonly message: string;
  readonly line?: number;
  readonly syntax?: boolean;
}

/** Parses a line of JSON, or returns an empty object if it is not an object. */
export const membersOf = (line: string): Record<string, unknown> => {
  try {
    const value: unknown = JSON.parse(line);
    return isRecord(value) ? value : {};
  } catch {
    return {};
  }
};

/** Names a request in a sentence. */
export const describeRequest = (request: string): string => {
  const { event, function: name, kind } = membersOf(request);
  if (kind === 'call') return `the call of ${name}`;
  if (!isRecord(event)) return `the "${kind}" request`;
  if (isRecord(event['message'])) return `the message "${event['message']['type']}"`;
  return event['kind'] === 'timer' ? `the timer "${event['name']}"` : 'the start of a server';
};

/** Describes an exit, with the line of the error output that most likely says why. */
export const crashFault = (how: string, request: string, errors: string): ProgramMisbehaviour => {
  const lines = errors.split('\n').flatMap((line) => line.trim() || []);
  const last = lines.at(-1);
  const pythonLine = [...errors.matchAll(/^ *File "[^<"]+", line (\d+)/gm)].at(-1)?.[1];
  const line = pythonLine === undefined ? {} : { line: Number(pythonLine) };
  const syntax = /^(?:Syntax|Indentation|Tab)Error: (.*)/.exec(last ?? '')?.[1];
  if (pythonLine !== undefined && syntax !== undefined)
    return { message: `Syntax error: ${syntax}.`, ...line, syntax: true };
  // These are the shell's statuses for a command that it cannot start.
  if (/status 12[67]$/.test(how) && membersOf(request)['kind'] === 'describe')
    return { message: `The command could not be started: ${last ?? how}`, syntax: true };
  const reason =
    lines.findLast((each) => /^[\w.]*(Error|Exception)\b|^(panic|Exception)/.test(each)) ?? last;
  const said = reason === undefined ? ', and printed no error.' : `: ${reason.slice(0, 300)}`;
  const hint =
    how.endsWith('status 0') && last === undefined && membersOf(request)['kind'] === 'describe'
      ? ' A Python solution needs the line "import quorate".'
      : '';
  return {
    message: `The program ${how} before it answered ${describeRequest(request)}${said}${hint}`,
    ...line,
  };
};

/** Describes a program that gave no answer in time. */
export const hangSentence = (request: string, limitMillis: number, unfinished: string): string => {
  const advice =
    unfinished === ''
      ? 'Look for an endless loop, and flush standard output after each answer.'
      : `It printed ${excerpt(unfinished)} without a line break after it.`;
  return `The program did not answer ${describeRequest(request)} within ${limitMillis / 1_000} s. ${advice}`;
};

const firstDifference = (one: unknown, other: unknown, path: string): string => {
  if (typeof one === 'object' && typeof other === 'object' && one !== null && other !== null) {
    const [left, right] = [new Map(Object.entries(one)), new Map(Object.entries(other))];
    for (const key of new Set([...left.keys(), ...right.keys()]))
      if (!isDeepStrictEqual(left.get(key), right.get(key)))
        return firstDifference(left.get(key), right.get(key), path ? `${path}.${key}` : key);
  }
  const show = (value: unknown): string => JSON.stringify(value)?.slice(0, 80) ?? 'missing';
  return `${path} was ${show(one)} and then ${show(other)}`;
};

/** Compares two answers to one request, apart from their debugging output. Returns null if they agree. */
export const hiddenStateSentence = (
  request: string,
  first: string,
  second: string,
): string | null => {
  if (first === second) return null;
  const [one, other] = [first, second].map((line) => ({ ...membersOf(line), output: null }));
  if (JSON.stringify(one) === JSON.stringify(other)) return null;
  // The place at which a time limit interrupts a loop varies.
  if ([first, second].every((line) => 'error' in membersOf(line))) return null;
  const asked = describeRequest(request);
  return isDeepStrictEqual(one, other)
    ? `The program answered ${asked} twice, with the keys of an object in different orders, so the run could not be replayed. Sort the keys.`
    : `The program has hidden state: it got ${asked} twice, and ${firstDifference(one, other, '')}. An answer must depend only on its request, so keep variables in the state, and use no clock or randomness of your own.`;
};
