import { numberText } from '../../text/numbers.ts';
import type {
  HistoryOperation,
  HistoryOutcome,
  KeyOperation,
  KeyOperationResult,
} from '../history.ts';
import { type ModelName, whyNotInModel } from '../linearizability/models.ts';
import type { Edn } from './edn.ts';
import type { RecordedEvent } from './event.ts';
import { untag } from './event-maps.ts';
import { BadInput, readNamed } from './located.ts';
import { valueText } from './value-text.ts';
import {
  inferRecordedModel,
  kindOf,
  type RecordedCall,
  refuse,
  singleOperation,
} from './workload.ts';

/** A recorded history, converted for the checkers. */
export interface RecordedHistory {
  readonly history: readonly HistoryOperation[];
  /**
   * The model of all keys; null if they differ, in which case each is inferred from its operations.
   */
  readonly model: ModelName | null;
  /** The lines on which each operation began and ended. */
  readonly lines: readonly (readonly number[])[];
}

interface Pair {
  readonly invocation: RecordedEvent;
  readonly end: RecordedEvent | null;
  readonly invokedAtMicros: number;
  readonly completedAtMicros: number | null;
}

/**
 * Pairs invocations with completions and converts them to operations.
 *
 * The order of the events is authoritative. Their times are only for display, and are adjusted if
 * they contradict it. Keys come from `:key`, from single-operation transactions, or from
 * `[key value]` if every invocation has that form. Otherwise there is one unnamed object.
 *
 * @param model the model of every key; inferred from the operations if null
 * @throws BadInput with line and reason
 */
export const historyOfEvents = (
  events: readonly RecordedEvent[],
  model: ModelName | null,
): RecordedHistory => {
  const moments = momentsOf(events);
  const pairs = pairUp(events, moments);
  const keyed = keyedCalls(pairs);
  const models = modelsOf(keyed, model);
  const lines = pairs.map(({ invocation, end }) =>
    end === null ? [invocation.line] : [invocation.line, end.line],
  );
  const history = keyed.map(({ key, call }, place): HistoryOperation => {
    const { invocation, end, invokedAtMicros, completedAtMicros } = pairs[place] as Pair; // a call for each pair
    return readNamed(invocation.name, () => {
      const outcome: HistoryOutcome =
        end?.type === 'ok' || end?.type === 'fail' ? end.type : 'unknown';
      const id = `${invocation.process}#${place + 1}`;
      const kind = models.get(key) ?? 'register';
      const operation = operationOf(call, key, kind);
      const record: HistoryOperation = {
        id,
        client: invocation.process,
        operation,
        invokedAtMicros,
        completedAtMicros,
        outcome,
        result: call.answer === null ? null : resultOf(operation, call.answer, kind),
        ...((invocation.isFinal ?? end?.isFinal) && { isFinal: true }),
      };
      const reason = whyNotInModel(kind, record);
      if (reason !== null) throw new BadInput(invocation.line, reason);
      return record;
    });
  });
  const [first, ...others] = new Set(models.values());
  return { history, model: others.length === 0 ? (first ?? null) : null, lines };
};

/**
 * Infers each key's model. If no read shows what `:add` means, it means the same as on other keys.
 */
const modelsOf = (
  keyed: readonly KeyedCall[],
  model: ModelName | null,
): ReadonlyMap<string, ModelName> => {
  const callsOf = new Map<string, RecordedCall[]>();
  for (const { key, call } of keyed) {
    const calls = callsOf.get(key);
    if (calls === undefined) callsOf.set(key, [call]);
    else calls.push(call);
  }
  const models = new Map<string, ModelName>();
  const unsure: string[] = [];
  for (const [key, calls] of callsOf) {
    const told = model ?? inferRecordedModel(calls);
    if (told === null) unsure.push(key);
    else models.set(key, told);
  }
  const known = [...models.values()];
  for (const key of unsure) {
    // A key without reads cannot be violated, so either meaning will do if there are other objects.
    const meaning = known.includes('set') ? 'set' : 'counter';
    if (known.length === 0) throw new BadInput(callsOf.get(key)?.[0]?.line ?? 1, UNSURE);
    models.set(key, meaning);
  }
  if (known.includes('text'))
    for (const [key, kind] of models)
      if (TEXTS.has(kind) && !(callsOf.get(key) ?? []).some(readsList)) models.set(key, 'text');
  const isMixed = new Set(models.values()).size > 1;
  const text = [...models].find(([, kind]) => kind === 'text')?.[0];
  if (isMixed && text !== undefined)
    throw new BadInput(
      callsOf.get(text)?.[0]?.line ?? 1,
      'string appends cannot be checked in the same history as objects of another model',
    );
  return models;
};

/** The models whose keys may really be strings, if another key is one. */
const TEXTS: ReadonlySet<ModelName> = new Set(['register', 'cas-register', 'append-list']);

const readsList = ({ answer }: RecordedCall): boolean =>
  answer !== null && itemsOf(answer.value).length > 0;

const UNSURE =
  ':f :add could apply to a set or a counter, and no read shows which; use --model set or --model counter';

const pairUp = (events: readonly RecordedEvent[], moments: readonly number[]): readonly Pair[] => {
  const open = new Map<string, number>();
  const pairs: Pair[] = [];
  const take = (event: RecordedEvent, atMicros: number): void => {
    const place = open.get(event.process);
    const pair = place === undefined ? undefined : pairs[place];
    const invocation = pair?.invocation;
    if (event.type === 'invoke') {
      if (invocation !== undefined)
        throw new BadInput(
          event.line,
          `process ${event.process} invokes an operation while the one from ${invocation.name ?? `line ${invocation.line}`} is still pending`,
        );
      open.set(event.process, pairs.length);
      pairs.push({
        invocation: event,
        end: null,
        invokedAtMicros: atMicros,
        completedAtMicros: null,
      });
      return;
    }
    if (place === undefined || pair === undefined || invocation === undefined)
      throw new BadInput(
        event.line,
        `process ${event.process} completes an operation that it did not invoke`,
      );
    if (event.f !== invocation.f)
      throw new BadInput(
        event.line,
        `process ${event.process} completes :${event.f}, but on line ${invocation.line} it invoked :${invocation.f}`,
      );
    open.delete(event.process);
    pairs[place] = { ...pair, end: event, completedAtMicros: atMicros };
  };
  for (const [index, event] of events.entries())
    readNamed(event.name, () => take(event, moments[index] as number)); // one for each event
  return pairs;
};

const NANOS_PER_MICRO = 1000;
/** Larger times are calendar times, and are shown relative to the first line. */
const LONGEST_RUN_NANOS = 10 ** 15;
const STEP_MICROS = 0.001;

/** Returns each event's time: as recorded, but always later than the previous event's. */
const momentsOf = (events: readonly RecordedEvent[]): readonly number[] => {
  const first = events.find(({ timeNanos }) => timeNanos !== null)?.timeNanos ?? 0;
  const start = first > LONGEST_RUN_NANOS ? BigInt(first) : null;
  const sinceStart = (nanos: number | bigint): number =>
    Number(start === null ? nanos : BigInt(nanos) - start);
  let last = Number.NEGATIVE_INFINITY;
  return events.map(({ timeNanos }, place) => {
    const unsaid = place === 0 ? 0 : last + 1;
    const told = timeNanos === null ? unsaid : sinceStart(timeNanos) / NANOS_PER_MICRO;
    last = told > last ? told : after(last);
    return last;
  });
};

/** Returns a slightly greater number, at any magnitude. */
const after = (micros: number): number => {
  let step = STEP_MICROS;
  while (micros + step <= micros) step *= 2;
  return micros + step;
};

interface KeyedCall {
  readonly key: string;
  readonly call: RecordedCall;
}

/** The key of an unnamed object. */
const NAMELESS = '';

const itemsOf = (form: Edn): readonly Edn[] => {
  const value = untag(form);
  return value.kind === 'vector' || value.kind === 'list' ? value.items.map(untag) : [];
};

const keyedCalls = (pairs: readonly Pair[]): readonly KeyedCall[] => {
  const named = pairs.find(({ invocation }) => invocation.key !== null);
  const isIndependent = named === undefined && hasIndependentKeys(pairs);
  const areTexts = pairs.every(({ invocation: { key } }) => key?.kind === 'string');
  const keyText = (key: Edn): string =>
    areTexts && key.kind === 'string' ? key.text : valueText(key);
  return pairs.map(({ invocation, end }): KeyedCall => {
    const told = end?.type === 'ok' ? end : null;
    if (invocation.f === 'txn') {
      const [f, key, asked] = singleOperation(invocation.value, invocation.line);
      const answer = told && transactionAnswer(told, f, key);
      return {
        key: valueText(key),
        call: { line: invocation.line, f, asked: untag(asked), answer },
      };
    }
    if (named !== undefined) {
      const { key } = invocation;
      if (key === null)
        throw new BadInput(
          invocation.line,
          `this operation has no :key, but the one on line ${named.invocation.line} does`,
        );
      if (end?.key != null && valueText(end.key) !== valueText(key))
        throw new BadInput(
          end.line,
          `the completion has :key ${valueText(end.key)}, but the invocation has :key ${valueText(key)}`,
        );
      return { key: keyText(key), call: callOf(invocation, told) };
    }
    if (!isIndependent) return { key: NAMELESS, call: callOf(invocation, told) };
    const [key, ...rest] = itemsOf(invocation.value);
    return {
      key: key === undefined ? NAMELESS : valueText(key),
      call: {
        line: invocation.line,
        f: invocation.f,
        asked: withoutKey(rest, invocation),
        answer:
          told === null
            ? null
            : { value: withoutKey(answerItems(told, key), told), line: told.line },
      },
    };
  });
};

/** Returns the value in the completion of a `:txn`, which must repeat the invocation's function and key. */
const transactionAnswer = (
  { line, value }: RecordedEvent,
  f: string,
  key: Edn,
): RecordedCall['answer'] => {
  const [endF, endKey, result] = singleOperation(value, line);
  if (kindOf(endF, line) !== kindOf(f, line) || valueText(endKey) !== valueText(key))
    throw new BadInput(
      line,
      `the completion is :${endF} on ${valueText(endKey)}, but the invocation was :${f} on ${valueText(key)}`,
    );
  return { value: untag(result), line };
};

/** Builds a call from its invocation and completion. */
const callOf = (invocation: RecordedEvent, told: RecordedEvent | null): RecordedCall => ({
  line: invocation.line,
  f: invocation.f,
  asked: invocation.value,
  answer: told === null ? null : { value: told.value, line: told.line },
});

/** Returns the items after the key in a completion. A write's completion may omit them. */
const answerItems = (told: RecordedEvent, key: Edn | undefined): readonly Edn[] => {
  const items = itemsOf(told.value);
  const [first, ...rest] = items;
  if (first !== undefined && key !== undefined && valueText(first) === valueText(key)) return rest;
  if (kindOf(told.f, told.line) !== 'get' && items.length < 2) return [];
  throw new BadInput(told.line, 'expected [key value], as in the invocation, with the same key');
};

/** Returns the value that follows a key. A compare-and-set may have two values without brackets. */
const withoutKey = (rest: readonly Edn[], { line }: RecordedEvent): Edn => {
  const [only] = rest;
  if (only === undefined) return { line, kind: 'nil' };
  return rest.length === 1 ? only : { line, kind: 'vector', items: rest };
};

/** Whether every invocation is `[key value]`, where a read has no value and a cas has two. */
const hasIndependentKeys = (pairs: readonly Pair[]): boolean =>
  pairs.length > 0 &&
  pairs.every(({ invocation: { f, value } }) => {
    const items = itemsOf(value);
    const [key, second] = items;
    if (key === undefined || second === undefined || key.kind === 'map') return false;
    switch (f) {
      case 'cas':
      case 'compare-and-set':
        return items.length === 3 || (items.length === 2 && itemsOf(second).length === 2);
      case 'read':
      case 'r':
      case 'get':
        return items.length === 2 && second.kind === 'nil';
      default:
        return items.length === 2;
    }
  });

const isRegister = (model: ModelName): boolean =>
  model === 'register' || model === 'cas-register' || model === 'key-value';

/**
 * Converts a scalar (number, string, keyword, etc.) to a register value or a list or set element.
 */
const scalar = (form: Edn, line: number, model: ModelName): string => {
  const value = untag(form);
  if (value.kind === 'map') return refuse(value, line, model);
  if (isRegister(model) && itemsOf(value).length + (value.kind === 'set' ? 1 : 0) > 0)
    return refuse(value, line, model, KEYS_ADVICE);
  if (
    isRegister(model) &&
    value.kind !== 'nil' &&
    (value.kind === 'vector' || value.kind === 'list')
  )
    return refuse(value, line, model, KEYS_ADVICE);
  if (model !== 'text') return valueText(value);
  return value.kind === 'string' || value.kind === 'symbol'
    ? value.text
    : refuse(value, line, model);
};

/** The text model starts from the empty string, so that counts as no value. */
const emptyAsNull = (value: string | null, model: ModelName): string | null =>
  model === 'text' && value === '' ? null : value;

const KEYS_ADVICE = ' (for several keys every invocation is [key value], or has :key)';

const scalarOrNull = (form: Edn, line: number, model: ModelName): string | null =>
  untag(form).kind === 'nil' ? null : emptyAsNull(scalar(form, line, model), model);

/** Parses a counter's integer or fractional amount. */
const amountOf = (form: Edn, line: number): number => {
  if (form.kind !== 'number' || !Number.isFinite(form.value)) return refuse(form, line, 'counter');
  if (Number.isInteger(form.value) && !Number.isSafeInteger(form.value))
    throw new BadInput(line, `${numberText(form.text)} is too large for a counter`);
  return form.value;
};

/** The completion must repeat the invoked value; otherwise the written value would be ambiguous. */
const mustAgree = (
  asked: Edn,
  { value, line }: { readonly value: Edn; readonly line: number },
  f: string,
): void => {
  if (value.kind !== 'nil' && valueText(value) !== valueText(asked))
    throw new BadInput(
      line,
      `the completion has the value ${valueText(value)}, but the invocation was :${f} ${valueText(asked)}`,
    );
};

const operationOf = (
  { f, line, asked, answer }: RecordedCall,
  key: string,
  model: ModelName,
): KeyOperation => {
  const kind = kindOf(f, line);
  switch (kind) {
    case 'get':
      return { kind, key };
    case 'delete':
      if (asked.kind !== 'nil')
        throw new BadInput(
          line,
          `:f :${f} with a value is not supported; only a whole key can be deleted`,
        );
      return { kind, key };
    case 'put': {
      const given = asked.kind === 'nil' && answer !== null ? answer.value : asked;
      const value = scalarOrNull(given, line, model);
      if (answer !== null) mustAgree(given, answer, f);
      return value === null ? { kind: 'delete', key } : { kind, key, value };
    }
    case 'append':
      if (asked.kind === 'nil') return refuse(asked, line, model);
      return { kind, key, value: scalar(asked, line, model) };
    case 'insert':
    case 'add':
      if (kind === 'add' && model === 'counter')
        return { kind, key, amount: amountOf(asked, line) };
      if (asked.kind === 'nil') return refuse(asked, line, model);
      return { kind: 'insert', key, value: scalar(asked, line, model) };
    case 'increment':
    case 'decrement': {
      const amount = asked.kind === 'nil' ? 1 : amountOf(asked, line);
      return { kind: 'add', key, amount: kind === 'increment' ? amount : -amount };
    }
    case 'cas': {
      const items = itemsOf(asked);
      const [expected, value] = items;
      if (expected === undefined || value === undefined || items.length !== 2)
        throw new BadInput(line, `:f :${f} needs [old new], or [key old new] in every operation`);
      if (answer?.value.kind === 'boolean' && !answer.value.value)
        throw new BadInput(
          answer.line,
          `:f :${f} ends with :ok and false; record an unsuccessful swap as :fail`,
        );
      if (answer !== null && itemsOf(answer.value).length === 2) mustAgree(asked, answer, f);
      return {
        kind,
        key,
        expected: scalarOrNull(expected, line, model),
        value: scalarOrNull(value, line, model),
      };
    }
    default:
      throw new BadInput(line, `:f :${f} is not supported`);
  }
};

const resultOf = (
  operation: KeyOperation,
  { value, line }: { readonly value: Edn; readonly line: number },
  model: ModelName,
): KeyOperationResult => {
  if (operation.kind === 'cas') return { kind: 'swapped', swapped: true };
  if (operation.kind !== 'get') return { kind: 'done' };
  switch (model) {
    case 'key-value':
    case 'register':
    case 'cas-register':
    case 'text':
      return { kind: 'value', value: scalarOrNull(value, line, model) };
    case 'counter':
      return { kind: 'number', value: value.kind === 'nil' ? 0 : amountOf(value, line) };
    case 'append-list':
    case 'set':
      if (value.kind === 'nil') return { kind: 'list', values: [] };
      if (value.kind !== 'vector' && value.kind !== 'list' && value.kind !== 'set')
        return refuse(value, line, model);
      return { kind: 'list', values: value.items.map((item) => scalar(item, line, model)) };
  }
};
