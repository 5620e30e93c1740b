/**
 * Looks for acknowledged writes in a user's protocol, whose variables Quorate does not know. A copy counts if it is
 * in the declared store, or if a read can return it. A match anywhere else only leaves the question open.
 */

import { elementsOf, type ListedValue } from '../../sim/clients/elements.ts';
import { TOMBSTONE } from '../../sim/clients/operation.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { joinedBy } from '../../text/lists.ts';
import type { HistoryOperation } from '../history.ts';
import { findMissingWrites, type KeySearch, type KeyType, writtenBy } from './missing-writes.ts';
import { searchEachVariable, searchMessage } from './search-server.ts';

/** The input of a search in a user's protocol. */
export interface UserSearch extends KeySearch {
  readonly type: KeyType;
  /** Returns what reads of the key would return. It simulates, so it is called only if the variables leave a doubt. */
  readonly read: (stopsAtFirst?: boolean) => readonly ListedValue[];
}

/** Returns a function that tries reads, and keeps the replies that say something about the writes. `tea (version 2)` does not. */
export const createRead = (
  type: KeyType,
  isWritten: (value: string) => boolean,
  tryReads: (stopsAtFirst: boolean) => readonly ListedValue[],
): UserSearch['read'] => {
  const isKnown = (value: string | null): boolean =>
    !value || value === TOMBSTONE || isWritten(value);
  const isIntelligible = (reply: ListedValue): boolean =>
    type === 'counter'
      ? !Number.isNaN(Number(reply.value))
      : type === 'collection' || isKnown(reply.value) || elementsOf(reply).every(isKnown);
  return (stopsAtFirst = false) => tryReads(stopsAtFirst).filter(isIntelligible);
};

/** Returns the writes that a search misses even with the replies to reads. The first reply is usually enough. */
const findUnreturned = (search: UserSearch): readonly HistoryOperation[] => {
  const missingWith = (returned: readonly ListedValue[]) =>
    findMissingWrites(search.type, { ...search, returned });
  return missingWith(search.read(true)).length === 0 ? [] : missingWith(search.read());
};

const isAnswered = ({ read }: UserSearch): boolean => read(true).length > 0 || read().length > 0;

/** Returns the writes that no read can return, and that no variable has. */
export const findGoneWrites = (search: UserSearch): readonly HistoryOperation[] =>
  findMissingWrites(search.type, search).length === 0 ? [] : findUnreturned(search);

/** Returns the writes that no read can return, and that no declared store has. */
export const findUnconfirmedWrites = (search: UserSearch): readonly HistoryOperation[] => {
  const { copies, reader } = search;
  const isDeclared = copies.some((copy) => reader.declaredVariablesOf(copy) !== null);
  // Without a declaration, the table that the stage draws may be any variable, so the reads decide.
  return isDeclared || !isAnswered(search)
    ? findGoneWrites({ ...search, isDeclaredOnly: true })
    : findUnreturned({ ...search, copies: [] });
};

/** Whether a write would be found if the servers had it. A store in an unknown encoding that answers no read hides it. */
export const isLegible = (search: UserSearch): boolean =>
  search.isInStore ||
  search.copies.every((copy) => search.reader.hasEmptyStore(copy)) ||
  isAnswered(search);

/** Whether the servers' counters show one total. Nothing says that a user's protocol ever merges those that differ. */
export const hasOneTotal = ({
  copies,
  key,
  read,
  reader,
}: Omit<UserSearch, 'isMerged'>): boolean => {
  const totals = read().length > 0 ? read() : copies.map((copy) => reader.valueOf(copy, key));
  return new Set(totals.map((total) => Number(total?.value ?? 0))).size === 1;
};

const wordOf = (write: HistoryOperation): string =>
  write.operation.kind === 'add' ? `${write.operation.amount}` : (writtenBy(write) ?? 'delete');

/** Returns a clause on where an unconfirmed write is: `only the variable “outbox” at n1 has it`. */
export const describeMatches = (search: KeySearch, write: HistoryOperation): string => {
  const matches = search.copies.flatMap((copy) =>
    [...searchEachVariable(copy, search)].flatMap(([name, values]) =>
      values.has(wordOf(write)) ? { name, server: copy.id } : [],
    ),
  );
  if (matches.length === 0) return 'no declared store has it';
  const names = [...new Set(matches.map(({ name }) => `“${name}”`))];
  const servers = [...new Set(matches.map(({ server }) => server))];
  const and = joinedBy('and');
  const [noun, verb] = names.length > 1 ? ['variables', 'have'] : ['variable', 'has'];
  return `only the ${noun} ${and(names)} at ${and(servers)} ${verb} it`;
};

/** Returns a clause on a message that will bring a write to a server, or null if there is none. */
export const describeCarrier = (
  search: KeySearch,
  write: HistoryOperation,
  messages: readonly MessageInFlight[],
): string | null => {
  const carrier = messages.find(
    ({ diesAtMicros, message, to }) =>
      diesAtMicros === null && isServerId(to) && searchMessage(message, search).has(wordOf(write)),
  );
  return carrier ? `only a message from ${carrier.from} to ${carrier.to} has it` : null;
};
