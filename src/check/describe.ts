import {
  type HistoryOperation,
  isWrite,
  type KeyOperation,
  type KeyOperationResult,
  keysOf,
} from './history.ts';

const MAX_SHOWN = 6;

/** Formats a result: `3`, `nothing`, `[1, 2]`. Only the end of a long list is shown. */
export const describeResult = (result: KeyOperationResult | null): string => {
  switch (result?.kind) {
    case undefined:
      return 'nothing';
    case 'value':
      return describeValue(result.value);
    case 'list': {
      const end = result.values.slice(-MAX_SHOWN);
      const start = end.length < result.values.length ? '…, ' : '';
      return `[${start}${end.join(', ')}]`;
    }
    case 'values':
      return result.values.map(describeValue).join(', ');
    case 'number':
      return String(Number(result.value.toFixed(9)));
    case 'swapped':
      return result.swapped ? 'swapped' : 'not swapped';
    case 'done':
      return 'done';
  }
};

/** Ends a sentence about a read that returned siblings. */
export const siblingsClause =
  ': these are siblings (concurrent versions), but a register has one value at a time';

/** Ends a sentence about a value that no client wrote. */
export const thinAirClause = ({ operation }: HistoryOperation): string =>
  operation.kind === 'cas'
    ? `, but no client had written ${describeValue(operation.expected)}`
    : ', which no client wrote';

/** Returns the client that a sentence names for an operation. */
export const issuerOf = ({ client, issuer = client }: HistoryOperation): string => issuer;

const LONGEST_SHOWN = 80;

/** Formats a value, or `nothing`. Only the end of a long string is shown. */
export const describeValue = (value: string | null): string => {
  if (value === null) return 'nothing';
  return value.length > LONGEST_SHOWN ? `…${value.slice(-LONGEST_SHOWN / 2)}` : value;
};

/** Formats a key. Numeric keys get a prefix to avoid sentences such as `1 = 2`. */
export const describeKey = (key: string): string => (/^-?\d/.test(key) ? `key ${key}` : key);

/**
 * Names an operation's key in a sentence. An unnamed object is `the register`, `the counter`, etc.
 */
const nameOf = ({ key, kind }: KeyOperation): string => {
  if (key !== '') return describeKey(key);
  switch (kind) {
    case 'append':
    case 'insertAt':
    case 'deleteAt':
      return 'the list';
    case 'add':
      return 'the counter';
    case 'insert':
      return 'the set';
    default:
      return 'the register';
  }
};

/** Formats `x = 3`, or just `3` for an unnamed object. */
const keyed = ({ key }: KeyOperation, value: string): string =>
  key === '' ? value : `${describeKey(key)} = ${value}`;

/** Describes a removed list element: `b at index 1`, or `the element at index 1` if it is unknown. */
const takenFrom = (
  { index }: { readonly index: number },
  result: KeyOperationResult | null,
): string =>
  `${result?.kind === 'value' ? describeValue(result.value) : 'the element'} at index ${index}`;

/** Describes an atomic read of several keys: `x = 1 and y = nothing at once`. */
const readTogether = (operation: KeyOperation, result: KeyOperationResult | null): string => {
  const values = result?.kind === 'values' ? result.values : [];
  const told = keysOf(operation).map(
    (key, place) => `${describeKey(key)} = ${describeValue(values[place] ?? null)}`,
  );
  return `${told.join(' and ')} at once`;
};

/** Returns a write's verb in the past tense and the infinitive, and the rest of the phrase. */
const writing = (
  operation: Exclude<KeyOperation, { readonly kind: 'get' }>,
  result: KeyOperationResult | null,
): readonly [done: string, tried: string, rest: string] => {
  const name = nameOf(operation);
  switch (operation.kind) {
    case 'put':
      return ['wrote', 'write', keyed(operation, describeValue(operation.value))];
    case 'cas': {
      const change = `from ${describeValue(operation.expected)} to ${describeValue(operation.value)}`;
      return ['changed', 'change', `${name} ${change}`];
    }
    case 'append':
      return ['appended', 'append', `${describeValue(operation.value)} to ${name}`];
    case 'add':
      return ['added', 'add', `${operation.amount} to ${name}`];
    case 'insert':
      return ['inserted', 'insert', `${describeValue(operation.value)} into ${name}`];
    case 'insertAt':
      return [
        'inserted',
        'insert',
        `${describeValue(operation.value)} at index ${operation.index} of ${name}`,
      ];
    case 'deleteAt':
      return ['removed', 'remove', `${takenFrom(operation, result)} from ${name}`];
    case 'delete':
      return operation.key === '' ? ['emptied', 'empty', name] : ['deleted', 'delete', name];
    case 'other':
      return ['asked for', 'ask for', `${operation.asked} of ${name}`];
  }
};

const participleOf = (done: string): string => (done === 'wrote' ? 'written' : done);

/** Describes an operation as a main clause: "c2 read x = 3". */
export const describeOperation = (record: HistoryOperation): string => {
  const { operation, result, outcome } = record;
  const client = issuerOf(record);
  if (operation.kind === 'get') {
    if (outcome !== 'ok') return `${client} tried to read ${nameOf(operation)} but got no result`;
    return `${client} read ${keyed(operation, describeResult(result))}`;
  }
  if (!isWrite(operation) && outcome === 'ok')
    return `${client} read ${readTogether(operation, result)}`;
  if (operation.kind === 'cas' && result?.kind === 'swapped' && !result.swapped)
    return `${client} was told that ${nameOf(operation)} was not ${describeValue(operation.expected)}`;
  const [done, tried, rest] = writing(operation, result);
  switch (outcome) {
    case 'ok':
      return `${client} ${done} ${rest}`;
    case 'unknown':
      return `${client} may have ${participleOf(done)} ${rest}`;
    case 'fail':
      return `${client} failed to ${tried} ${rest}`;
  }
};

const NOUNS: Readonly<Record<KeyOperation['kind'], string>> = {
  put: 'write',
  get: 'read',
  cas: 'compare-and-swap',
  append: 'append',
  add: 'addition',
  insert: 'insertion',
  insertAt: 'insertion',
  deleteAt: 'deletion',
  delete: 'deletion',
  other: 'request',
};

/** Describes the response that a client received: "c1 was told that x = 7". */
export const describeAcknowledgement = (record: HistoryOperation): string => {
  const { operation, result, outcome } = record;
  const client = issuerOf(record);
  const name = nameOf(operation);
  if (outcome === 'fail') {
    const whose = operation.key === '' ? '' : ` on ${name}`;
    return `${client} was told that its ${NOUNS[operation.kind]}${whose} failed`;
  }
  if (outcome === 'unknown') return describeOperation(record);
  switch (operation.kind) {
    case 'get':
      return `${client} had read ${keyed(operation, describeResult(result))}`;
    case 'put':
      return `${client} was told that ${operation.key === '' ? `${operation.value} was written` : keyed(operation, operation.value)}`;
    case 'cas':
      if (result?.kind === 'swapped' && !result.swapped)
        return `${client} was told that ${name} was not ${describeValue(operation.expected)}`;
      return `${client} was told that ${name} went from ${describeValue(operation.expected)} to ${describeValue(operation.value)}`;
    case 'append':
      return `${client} was told that ${operation.value} was appended to ${name}`;
    case 'add':
      return `${client} was told that ${operation.amount} was added to ${name}`;
    case 'insert':
      return `${client} was told that ${operation.value} is in ${name}`;
    case 'insertAt':
      return `${client} was told that ${operation.value} was inserted at index ${operation.index} of ${name}`;
    case 'deleteAt':
      return `${client} had removed ${takenFrom(operation, result)} from ${name}`;
    case 'delete':
      return `${client} was told that ${name} was ${operation.key === '' ? 'emptied' : 'deleted'}`;
    case 'other':
      if (!isWrite(operation)) return `${client} had read ${readTogether(operation, result)}`;
      return `${client} received a reply to its ${operation.asked} of ${name}`;
  }
};

/** Formats a time exactly, to the nanosecond: `0.103 µs`, `1.5 ms`, `106.334901745 s`. */
export const describeMicros = (micros: number): string => {
  if (micros < 1_000) return `${Number(micros.toFixed(3))} µs`;
  if (micros < 1_000_000) return `${Number((micros / 1_000).toFixed(6))} ms`;
  return `${Number((micros / 1_000_000).toFixed(9))} s`;
};

/** Formats alternatives: `a`, `a or b`, `a, b or c`. */
export const oneOf = (things: readonly string[]): string =>
  things.length < 2
    ? things.join('')
    : `${things.slice(0, -1).join(', ')} or ${things[things.length - 1]}`;

/** Formats a count with its noun: `1 line`, `2 lines`. */
export const count = (number: number, thing: string): string =>
  `${number} ${thing}${number === 1 ? '' : 's'}`;

/**
 * Describes each client's operations in order: "c1: wrote x = 1, read y = nothing; c2: read x = 1".
 */
export const describeSessions = (records: readonly HistoryOperation[]): string => {
  const sessions = new Map<string, string[]>();
  for (const record of records) {
    const clause = describeOperation(record).slice(issuerOf(record).length + 1);
    const clauses = sessions.get(issuerOf(record));
    if (clauses === undefined) sessions.set(issuerOf(record), [clause]);
    else clauses.push(clause);
  }
  return [...sessions].map(([client, clauses]) => `${client} ${clauses.join(', ')}`).join('; ');
};
