import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import type { OperationInterval, ParsedHistoryLayout } from './layout.ts';
import { blankBullet, type HistoryTextLine, normalizeProcess } from './lines.ts';
import {
  describeStray,
  isAcknowledgement,
  scanOperations,
  type TypedOperation,
  VALUE,
} from './operations.ts';

/* Histories with one line for each invocation and each response, as Herlihy and Shavit write them. */

const NAME = String.raw`[\p{L}\p{N}_]{1,20}`;
const PROCESS = `^(?<client>(?:(?:process|thread|client) )?${NAME})(?: ?: ?| )`;
/** `A: r.write(1)` or `A invokes read(x)`. */
const INVOCATION = new RegExp(
  String.raw`${PROCESS}(?:(?:inv|invokes?|calls?) )?(?<call>(?:${NAME}\.)?(?!ok\()${NAME}\([^()]{0,200}\))$`,
  'iu',
);
/** `A: void`, `A r:1`, `A returns 1` or `A: Ok(1)`. */
const RESPONSE = new RegExp(
  String.raw`${PROCESS}(?:(?<object>${NAME}) ?: ?)?(?:(?:ret|returns?) )?(?:ok\((?<inner>${VALUE})?\)|(?<result>${VALUE}))$`,
  'iu',
);

interface Invocation {
  readonly line: HistoryTextLine;
  readonly client: string;
  readonly call: string;
}

interface Response {
  readonly line: HistoryTextLine;
  readonly client: string;
  readonly object: string | undefined;
  readonly result: string;
}

const readEvent = (line: HistoryTextLine): Invocation | Response | null => {
  const text = blankBullet(line.text).trim().replace(/\s+/g, ' ');
  const groups = (INVOCATION.exec(text) ?? RESPONSE.exec(text))?.groups;
  if (groups === undefined) return null;
  const { call, client = '', inner, object, result = inner ?? 'ok' } = groups;
  const event = { line, client: normalizeProcess(client) };
  return call === undefined ? { ...event, object, result } : { ...event, call };
};

const findEvents = (lines: readonly HistoryTextLine[]): readonly (Invocation | Response)[] => {
  const read = lines.map(readEvent);
  const clients = new Set(read.flatMap((each) => (each && 'call' in each ? each.client : [])));
  // A title such as `Exercise 3` has the form of a response.
  return read.flatMap((each) => (each && clients.has(each.client) ? each : []));
};

/** Returns whether some lines have a response, and a call that reads or writes a register. */
export const hasEvents = (lines: readonly HistoryTextLine[]): boolean => {
  const events = findEvents(lines);
  return (
    events.some((event) => 'result' in event) &&
    events.some((event) => 'call' in event && readPending(event.call) !== null)
  );
};

/** Reads a call with its result. Returns null unless all of both is understood. */
const readOperation = (call: string, result: string): TypedOperation | null => {
  const { operations, rest } = scanOperations(`${call} -> ${result}`);
  const [operation] = operations;
  if (operation === undefined || rest.trim() !== '') return null;
  const isWrite = operation.kind === 'write';
  if (isWrite && scanOperations(call).operations.length === 0) return null;
  return isWrite === isAcknowledgement(result) || operation.kind === 'cas'
    ? { ...operation, text: call }
    : null;
};

/** Reads a call that may not have returned, with any result that fits its kind. */
const readPending = (call: string): TypedOperation | null =>
  readOperation(call, 'ok') ?? readOperation(call, 'NIL');

const readInvocation = ({ call, line }: Invocation): TypedOperation => {
  const operation = readPending(call);
  if (operation !== null) return operation;
  throw new BadInput(
    line.number,
    scanOperations(call).operations.length > 0
      ? `${excerpt(call)} includes its result; give that on the line of the response, as in "A: r.read()" and "A: 1"`
      : describeStray(call),
  );
};

const completedInterval = (
  invocation: Invocation | undefined,
  response: Response,
): OperationInterval => {
  const { client, line, object, result } = response;
  const typed = excerpt(line.text.trim());
  if (invocation === undefined)
    throw new BadInput(
      line.number,
      `${typed} is a response, but ${client} has no call in progress`,
    );
  const { key } = readInvocation(invocation);
  const operation = (object ?? key) === key ? readOperation(invocation.call, result) : null;
  if (operation === null)
    throw new BadInput(
      line.number,
      `${typed} is not a response to ${excerpt(invocation.call)}; a write returns void, a read its value, and a compare-and-swap true or false`,
    );
  const start = invocation.line.number;
  return { client, line: start, operation, start, end: line.number };
};

/**
 * Reads a list of invocations and responses. Returns null if the lines have another layout.
 * @throws BadInput with line and reason
 */
export const readEvents = (lines: readonly HistoryTextLine[]): ParsedHistoryLayout | null => {
  const events = findEvents(lines);
  if (events.every((event) => 'call' in event)) return null;
  const eventLines = new Set(events.map(({ line }) => line));
  const prose = lines.filter((line) => !eventLines.has(line));
  if (prose.some(({ text }) => scanOperations(text).operations.length > 0)) return null;
  const open = new Map<string, Invocation>();
  const intervals: OperationInterval[] = [];
  for (const event of events) {
    const earlier = open.get(event.client);
    if (!('call' in event)) {
      intervals.push(completedInterval(earlier, event));
      open.delete(event.client);
    } else if (earlier === undefined) open.set(event.client, event);
    else
      throw new BadInput(
        event.line.number,
        `${event.client} calls ${excerpt(event.call)} before ${excerpt(earlier.call)} has returned; add its response, as in "${event.client}: void"`,
      );
  }
  const notes: string[] = [];
  for (const invocation of open.values()) {
    const { call, client, line } = invocation;
    const operation = readInvocation(invocation);
    const isRead = operation.kind === 'read';
    notes.push(
      `${client}’s ${call} has no response, so it ${isRead ? 'is left out' : 'may or may not take effect'}`,
    );
    if (!isRead)
      intervals.push({ client, line: line.number, operation, start: line.number, end: Infinity });
  }
  const lastLine = events.at(-1)?.line.number ?? 0;
  const inside = prose.find(
    ({ number, text }) =>
      number > (events[0]?.line.number ?? 0) && number < lastLine && !/^\s*#/.test(text),
  );
  if (inside !== undefined)
    throw new BadInput(
      inside.number,
      `cannot read ${excerpt(inside.text.trim())}; write a call such as "A: r.read()", or its response such as "A: 1"`,
    );
  return { timing: 'events', intervals: intervals.sort((a, b) => a.start - b.start), prose, notes };
};
