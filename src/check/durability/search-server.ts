import { operationIdOf } from '../../sim/data/identifiers.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import { SNAPSHOT_FIELDS } from '../../sim/machine/statechart.ts';
import type { HistoryOperation } from '../history.ts';
import type { CopyReader, ServerStorageSnapshot } from './copies.ts';
import { statedValueOf } from './held-writes.ts';
import { valuesStoredWith } from './stored-values.ts';
import { writtenValues } from './written-values.ts';

/** The writes of one key to look for. */
export interface ServerSearch {
  readonly key: string;
  /** The writes that may have taken effect, in invocation order. */
  readonly writes: readonly HistoryOperation[];
  /** A server that stores a single register need not store its name. */
  readonly isOnlyKey: boolean;
  /** Whether the servers' stores are known to show this key, so that only logs and queues need searching. */
  readonly isInStore: boolean;
}

/** The engine keeps a server's name, parameters and role beside its variables. */
const ENGINE_FIELDS: readonly string[] = ['self', 'role', ...SNAPSHOT_FIELDS];

/** Returns the request of an entry such as `{ request, operation }`, or null if this is no such entry. */
const requestOf = (entry: object): string | null => {
  const { operation, request } = Object(entry);
  const isWrite = isObject(operation) ? 'value' in operation : 'key' in entry && 'value' in entry;
  return isWrite && request?.client && 'sequence' in request ? operationIdOf(request) : null;
};

/** Returns a running server's variables, or a crashed one's disk. The fields are null unless that is a record. */
const contentOf = ({ disk, state, status }: ServerStorageSnapshot) => {
  const whole = status === 'up' ? state.context : disk;
  const fields =
    isObject(whole) && !(Symbol.iterator in whole)
      ? Object.entries(whole).filter(([name]) => !ENGINE_FIELDS.includes(name))
      : null;
  return { whole, fields };
};

const searchContent = (
  { fields, whole }: ReturnType<typeof contentOf>,
  { status }: Pick<ServerStorageSnapshot, 'status'>,
  { isInStore, isOnlyKey, key, writes }: ServerSearch,
  excluded?: ReadonlySet<unknown>,
): ReadonlySet<string> => {
  // If the key lives in a store, the variables' names are dropped before the search. Otherwise a client's write
  // epoch=2 would seem to survive in the server's own variable `epoch`, whenever that is 2.
  const hasOwnNames = isInStore && status === 'up';
  const data =
    fields === null
      ? whole
      : hasOwnNames
        ? fields.map(([, field]) => [field])
        : Object.fromEntries(fields);
  const options = {
    written: writtenValues(writes),
    excluded,
    countsNumbers: !isInStore,
    // An entry that names its request stands only for that request: c1#1's x=1 in a log is no copy of c1#3's x=1.
    skips: (entry: object): boolean => {
      const request = requestOf(entry);
      return request !== null && !writes.some(({ id }) => id === request);
    },
  };
  const values = valuesStoredWith(data, key, options);
  return isOnlyKey && !isInStore && values.size === 0
    ? valuesStoredWith(data, null, options)
    : values;
};

/**
 * Returns a key's values in a running server's variables, or on a crashed one's disk. This is the fallback for a
 * protocol that does not declare the writes that it holds.
 */
export const searchServer = (
  copy: ServerStorageSnapshot,
  search: ServerSearch,
  excluded?: ReadonlySet<unknown>,
): ReadonlySet<string> => searchContent(contentOf(copy), copy, search, excluded);

/** Like `searchServer`, by the name of each variable. */
export const searchEachVariable = (
  copy: ServerStorageSnapshot,
  search: ServerSearch,
): ReadonlyMap<string, ReadonlySet<string>> =>
  new Map(
    contentOf(copy).fields?.map((field) => [
      field[0],
      searchContent({ whole: null, fields: [field] }, copy, search),
    ]),
  );

/** Returns a key's values in a message. */
export const searchMessage = (message: object, search: ServerSearch): ReadonlySet<string> =>
  searchContent({ whole: message, fields: null }, { status: 'up' }, search);

/** Like `searchServer`, in only what a user's protocol declares as a running server's data. */
export const searchDeclared = (
  reader: CopyReader,
  running: ServerStorageSnapshot,
  search: ServerSearch,
): ReadonlySet<string> =>
  searchContent({ whole: null, fields: reader.declaredVariablesOf(running) }, running, search);

/**
 * Searches for a write that a server's declared data lacks. After x=1, x=2, x=1, the first write's log entry and
 * its value in the store are left out, so that only another variable, such as an outbox, can hold the third.
 * Returns null if there is nothing to leave out, so that `searchServer` will do.
 */
export const searchOtherVariables = (
  reader: CopyReader,
  running: ServerStorageSnapshot,
  { id, operation }: HistoryOperation,
  search: ServerSearch,
): ReadonlySet<string> | null => {
  const { coverage, writes } = reader.heldBy(running);
  if (coverage !== 'some') return null;
  const value = statedValueOf(operation);
  const equal = writes.filter(
    (each) =>
      each.key === search.key && each.value === value && each.request && each.request !== id,
  );
  if (equal.length === 0) return null;
  // Sources are excluded by identity. If a version is the bare text `1`, excluding it would also hide a `1` in the
  // outbox, so it stays in the search.
  const sources = equal.map(({ source }) => source).filter((source) => source !== value);
  const store = value ? reader.variableShowing(running, search.key, value) : undefined;
  return searchServer(running, search, new Set([...sources, store]));
};
