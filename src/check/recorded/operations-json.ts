import {
  type HistoryOperation,
  type HistoryOutcome,
  type KeyOperation,
  type KeyOperationResult,
  readOfAll,
} from '../history.ts';
import type { LocatedJson } from './json.ts';
import { BadInput, readNamed, withNames } from './located.ts';

/**
 * Parses operations in this project's own format, `HistoryOperation`. `id` is optional, as are
 * `result` and `completedAtMicros` for an operation without a response.
 *
 * @throws BadInput with line and reason
 */
export const operationsOfJson = (items: Iterable<LocatedJson>): readonly HistoryOperation[] => {
  const ids = new Set<string>();
  const history: HistoryOperation[] = [];
  for (const [item, name] of withNames(items, 'operation'))
    readNamed(name, () => {
      const record = readRecord(item, history.length);
      if (ids.has(record.id)) throw new BadInput(item.line, `the id ${record.id} is used twice`);
      ids.add(record.id);
      history.push(record);
    });
  return history;
};

type Fields = ReadonlyMap<string, LocatedJson>;

const fieldsOf = (json: LocatedJson | undefined, line: number, what: string): Fields => {
  if (json?.kind !== 'object') throw new BadInput(json?.line ?? line, `${what} must be an object`);
  return json.fields;
};

const text = (fields: Fields, name: string, line: number): string => {
  const json = fields.get(name);
  if (json?.kind !== 'string') throw new BadInput(json?.line ?? line, `${name} must be a string`);
  return json.value;
};

const finite = (fields: Fields, name: string, line: number): number => {
  const json = fields.get(name);
  if (json?.kind !== 'number' || !Number.isFinite(json.value))
    throw new BadInput(json?.line ?? line, `${name} must be a number`);
  return json.value;
};

const items = (fields: Fields, name: string, line: number): readonly LocatedJson[] => {
  const json = fields.get(name);
  if (json?.kind !== 'array')
    throw new BadInput(json?.line ?? line, `${name} must be an array of strings`);
  return json.items;
};

const textIn = (item: LocatedJson, name: string): string => {
  if (item.kind !== 'string') throw new BadInput(item.line, `${name} must hold strings`);
  return item.value;
};

const texts = (fields: Fields, name: string, line: number): readonly string[] =>
  items(fields, name, line).map((item) => textIn(item, name));

/** Parses a list index. */
const place = (fields: Fields, line: number): number => {
  const index = finite(fields, 'index', line);
  if (Number.isSafeInteger(index) && index >= 0) return index;
  throw new BadInput(line, 'index must be a whole number, counted from 0');
};

const textOrNull = (fields: Fields, name: string, line: number): string | null =>
  fields.get(name)?.kind === 'null' ? null : text(fields, name, line);

const isAbsent = (json: LocatedJson | undefined): boolean =>
  json === undefined || json.kind === 'null';

const readRecord = (json: LocatedJson, index: number): HistoryOperation => {
  const { line } = json;
  const fields = fieldsOf(json, line, 'an operation');
  const client = text(fields, 'client', line);
  const outcome = readOutcome(fields, line);
  const invokedAtMicros = finite(fields, 'invokedAtMicros', line);
  const completedAtMicros = isAbsent(fields.get('completedAtMicros'))
    ? null
    : finite(fields, 'completedAtMicros', line);
  if (completedAtMicros === null && outcome !== 'unknown')
    throw new BadInput(line, `an operation that is ${outcome} needs completedAtMicros`);
  if (completedAtMicros !== null && completedAtMicros < invokedAtMicros)
    throw new BadInput(line, 'completedAtMicros is earlier than invokedAtMicros');
  const result = isAbsent(fields.get('result')) ? null : readResult(fields, line);
  return {
    id: isAbsent(fields.get('id')) ? `${client}#${index + 1}` : text(fields, 'id', line),
    client,
    operation: readOperation(fields, line),
    invokedAtMicros,
    completedAtMicros,
    outcome,
    result: outcome === 'ok' ? result : null,
    replica: isAbsent(fields.get('replica')) ? null : text(fields, 'replica', line),
  };
};

const readOutcome = (fields: Fields, line: number): HistoryOutcome => {
  const outcome = text(fields, 'outcome', line);
  if (outcome === 'ok' || outcome === 'fail' || outcome === 'unknown') return outcome;
  throw new BadInput(line, `outcome must be ok, fail or unknown, not ${outcome}`);
};

const readOperation = (record: Fields, line: number): KeyOperation => {
  const fields = fieldsOf(record.get('operation'), line, 'operation');
  const kind = text(fields, 'kind', line);
  if (kind === 'getAll') return readOfAll(texts(fields, 'keys', line));
  const key = text(fields, 'key', line);
  switch (kind) {
    case 'get':
    case 'delete':
      return { kind, key };
    case 'put':
    case 'append':
    case 'insert':
      return { kind, key, value: text(fields, 'value', line) };
    case 'cas':
      return {
        kind,
        key,
        expected: textOrNull(fields, 'expected', line),
        value: textOrNull(fields, 'value', line),
      };
    case 'insertAt':
      return { kind, key, index: place(fields, line), value: text(fields, 'value', line) };
    case 'deleteAt':
      return { kind, key, index: place(fields, line) };
    case 'add':
      return { kind, key, amount: finite(fields, 'amount', line) };
    default:
      throw new BadInput(
        line,
        `kind must be put, get, cas, append, insertAt, deleteAt, add, insert, delete or getAll, not ${kind}`,
      );
  }
};

const readResult = (record: Fields, line: number): KeyOperationResult => {
  const fields = fieldsOf(record.get('result'), line, 'result');
  const kind = text(fields, 'kind', line);
  switch (kind) {
    case 'value':
      return { kind, value: textOrNull(fields, 'value', line) };
    case 'number':
      return { kind, value: finite(fields, 'value', line) };
    case 'done':
      return { kind };
    case 'swapped': {
      const swapped = fields.get('swapped');
      if (swapped?.kind !== 'boolean')
        throw new BadInput(swapped?.line ?? line, 'swapped must be true or false');
      return { kind, swapped: swapped.value };
    }
    case 'list':
      return { kind, values: texts(fields, 'values', line) };
    case 'values':
      return {
        kind,
        values: items(fields, 'values', line).map((item) =>
          item.kind === 'null' ? null : textIn(item, 'values'),
        ),
      };
    default:
      throw new BadInput(
        line,
        `a result is value, values, list, number, swapped or done, not ${kind}`,
      );
  }
};
