import {
  defineCopies,
  defineReplica,
  operationIdOf,
  storeHoldings,
  versionData,
} from '../../../kit/internal.ts';
import { lockCopies, writeCopies } from '../../families/commit/replicas.ts';
import { databaseNode } from '../algorithm/node.ts';
import type { Transaction } from '../algorithm/state.ts';

/** Servers are compared by the version numbers of their copies. */
export const replicaData = defineReplica(databaseNode, ({ copies }) =>
  versionData({
    versions: new Map([...copies].map(([key, copy]) => [key, [copy]])),
    hasSeen: ({ version }, key) => version <= (copies.get(key)?.version ?? 0),
    describe: ({ value, writer }, key) => ({ id: writer, label: `${key}=${value}` }),
  }),
);

/** A write is locked at its coordinator, and at each replica that has prepared it. A lock may come before its value. */
export const copyPresentation = defineCopies(databaseNode, {
  contactRole: 'Coordinator',
  held: ({ active, copies, locks, prepared }) => {
    const pending = [
      ...new Map<string, Pick<Transaction, 'owner' | 'writes'>>([...active, ...prepared]).values(),
    ].flatMap(({ owner, writes }) =>
      writeCopies(writes, 'locked', { request: operationIdOf(owner.request) }),
    );
    const granted = locks.flatMap(({ isGranted, key, owner }) =>
      isGranted ? { key, holder: owner.request.client } : [],
    );
    return storeHoldings(
      [...copies].map(([key, { value }]) => [key, value]),
      [...pending, ...lockCopies(granted, pending)],
    );
  },
  carried: (message) => (message.type === 'prepare' ? writeCopies(message.writes, 'held') : null),
});
