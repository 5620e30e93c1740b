import { excerpt, normalizeLineBreaks } from '../../text/characters.ts';
import { cleanText } from '../../text/clean-text.ts';
import type { HistoryOperation } from '../history.ts';
import type { Initial, ModelName } from '../linearizability/models.ts';
import { isNotation } from '../notation/is-notation.ts';
import { readNotation, type WrittenHistory } from '../notation/read-notation.ts';
import { resemblesSchedule } from '../schedules/resembles-schedule.ts';
import { refuseCorrections, type TableCorrections } from '../tables/table.ts';
import { type Edn, formsOfEdn, readEdn } from './edn.ts';
import type { IgnoredLines, RecordedEvents } from './event.ts';
import { eventsOfLines, hasEvents } from './event-lines.ts';
import { ednOfValues, eventsOfMaps, untag, withoutBystanders } from './event-maps.ts';
import { historyOfEvents } from './history-of-events.ts';
import { type LocatedJson, valuesOfJson } from './json.ts';
import { BadInput } from './located.ts';
import { operationsOfJson } from './operations-json.ts';

/** Clojure's quote in `(def h '[…])` is not part of EDN. */
const QUOTED_DEFINITION = /(\(def\s+\S+\s+)'/;

/** A parsed history and the lines that were ignored. */
export interface HistoryRead {
  readonly history: readonly HistoryOperation[];
  /** The model of all keys; null if each is inferred from its operations. */
  readonly model: ModelName | null;
  /** The invocation and completion lines of each operation in a recording; otherwise empty. */
  readonly lines: readonly (readonly number[])[];
  readonly notRead: readonly IgnoredLines[];
  /** Whether the file has timestamps, rather than only an order. */
  readonly isTimed: boolean;
  /** For the notation of textbooks: the initial value and the reading of real time that it implies. */
  readonly implied?: Omit<WrittenHistory, 'history' | 'lines' | 'notRead'>;
}

/** Tidies a recording for `readHistory`. The notation of textbooks is left alone, since its reader reports prose. */
export const cleanHistory = (raw: string): string =>
  isNotation(raw) || resemblesSchedule(raw) ? raw : cleanText(raw);

/** An operation on a queue, a stack or the like: `q.enq(a)`. */
const METHOD_CALL = /\w\.[a-z]+\(|\b(?:enq|deq|push|pop)[a-z]*\(/i;

/**
 * Reads a recorded history in any supported format: Jepsen's EDN or JSON, a Jepsen log,
 * Knossos' text lines, porcupine's logs, textbook notation or this project's own JSON. The format is detected.
 *
 * @param model the model of every key; inferred from the operations when null
 * @param keyField the field that names the object; `key` by default
 * @throws BadInput with line and reason; also when there is no operation in it
 */
export const readHistory = (
  given: string,
  model: ModelName | null,
  keyField?: string,
  corrections: TableCorrections = {},
): HistoryRead => {
  const text = normalizeLineBreaks(given);
  if (isNotation(text)) {
    const { history, lines, notRead, ...implied } = readNotation(text, corrections);
    const hasSwaps = history.some(({ operation }) => operation.kind === 'cas');
    return {
      history,
      lines,
      implied,
      model: model ?? (hasSwaps ? 'cas-register' : 'register'),
      notRead,
      isTimed: false,
    };
  }
  refuseCorrections(corrections);
  const form = formOf(text);
  if (form === 'json') return readJsonHistory(text, model, keyField);
  if (form === 'edn')
    return fromEvents(eventsOfEdn(text.replace(QUOTED_DEFINITION, '$1'), keyField), model);
  const recorded = eventsOfLines(text, keyField);
  const [line] = recorded.notRead[0]?.lines ?? [];
  if (line === undefined || recorded.events.length > 0 || hasEvents(text))
    return fromEvents(recorded, model);
  const unread = text.split('\n')[line - 1]?.trim() ?? '';
  const limit = METHOD_CALL.test(unread) ? 'only registers are supported, so ' : '';
  throw new BadInput(
    line,
    `no operations: cannot read ${excerpt(unread)}; ${limit}write a history as in "P1: W(x)1 R(y)0", or as Jepsen does, "0 :invoke :write 1"`,
  );
};

/** Returns the initial value that a history states or implies. */
export const impliedInitial = ({ implied }: HistoryRead): Initial =>
  implied?.initial ? { kind: 'value', value: implied.initial } : { kind: 'empty' };

const readJsonHistory = (text: string, model: ModelName | null, keyField?: string): HistoryRead => {
  const make = (items: Iterable<LocatedJson>, isOwn: boolean): HistoryRead =>
    isOwn
      ? { history: operationsOfJson(items), model, lines: [], notRead: [], isTimed: true }
      : fromEvents(eventsOfMaps(ednOfValues(items), keyField), model);
  const [first, second] = valuesOfJson(text);
  if (first !== undefined && second !== undefined)
    try {
      return make(valuesOfJson(text), isOwnOperation(first));
    } catch {
      // Syntax errors are reported first, and the meaning of a value may depend on later values.
    }
  const items = itemsOfJson([...valuesOfJson(text)]);
  return make(items, items.some(isOwnOperation));
};

const fromEvents = (recorded: RecordedEvents, model: ModelName | null): HistoryRead => {
  const { events, notRead } = withoutBystanders(recorded);
  if (events.length === 0) {
    const passed = notRead.reduce((sum, { lines }) => sum + lines.length, 0);
    throw new BadInput(
      1,
      passed === 0
        ? 'no operations'
        : `no operations: none of the ${passed} lines could be read (${notRead.map(({ reason }) => reason).join('; ')})`,
    );
  }
  const isTimed = events.some(({ timeNanos }) => timeNanos !== null);
  return { ...historyOfEvents(events, model), notRead, isTimed };
};

/** Detects the format from the start of the first form. */
const formOf = (text: string): 'json' | 'edn' | 'lines' => {
  const start = text.replace(/^(?:\s|;[^\n]*(?:\n|$))+/, '');
  if (/^\[?\s*\{\s*"|^\[\s*\]\s*$/.test(start)) return 'json';
  if (/^\(def\s/.test(start)) return 'edn';
  // A log may begin with a bracket, too: `[12:00:01] 0 :invoke :read nil`.
  const isLog = !/^[([]?\s*(?:#[\w.$/-]+\s*)?\{\s*:/.test(start) && hasEvents(start);
  return /^(?:[([{]|#[\w{_])/.test(start) && !isLog ? 'edn' : 'lines';
};

/** Returns the last argument of a Clojure form such as `(def h […])`, and any other value unchanged. */
const unwrapCall = (form: Edn): Edn =>
  form.kind === 'list' && form.items[0]?.kind === 'symbol'
    ? unwrapCall(form.items.at(-1) ?? form.items[0])
    : form;

const eventsOfEdn = (text: string, keyField?: string): RecordedEvents => {
  const [first, second] = formsOfEdn(text);
  if (first && second && unwrapCall(first) !== first)
    throw new BadInput(
      second.line,
      'a second form starts here; keep only the definition of one history',
    );
  const only = first === undefined || second !== undefined ? undefined : untag(unwrapCall(first));
  const list = only?.kind === 'map' ? historyIn(only) : only;
  if (list?.kind === 'vector' || list?.kind === 'list') return eventsOfMaps(list.items, keyField);
  try {
    return eventsOfMaps(formsOfEdn(text), keyField);
  } catch (problem) {
    readEdn(text); // report syntax errors first
    throw problem;
  }
};

/** Returns the `:history` entry of a map that holds a whole test. */
const historyIn = ({ entries }: Extract<Edn, { kind: 'map' }>): Edn | undefined => {
  const found = entries.find(([name]) => name.kind === 'keyword' && name.text === 'history')?.[1];
  return found && untag(found);
};

/** Returns the operations from an array, an object's `history` field, or consecutive values. */
const itemsOfJson = (values: readonly LocatedJson[]): readonly LocatedJson[] => {
  const [first, ...others] = values;
  if (first === undefined || others.length > 0) return values;
  const list = first.kind === 'object' ? (first.fields.get('history') ?? first) : first;
  if (list.kind === 'array') {
    if (list.items.length === 0) throw new BadInput(first.line, 'no operations');
    return list.items;
  }
  return values;
};

const isOwnOperation = (json: LocatedJson): boolean =>
  json.kind === 'object' && !json.fields.has('process') && json.fields.has('operation');
