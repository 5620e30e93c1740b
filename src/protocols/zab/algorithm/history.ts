import {
  type RequestId,
  type SharedList,
  type Store,
  type WriteExecution,
  type WriteOperation,
  withChanges,
  withEntry,
} from '../../../kit/internal.ts';

/** A transaction ID: the leader's epoch, and a counter that restarts at 1 in each epoch. */
export interface Zxid {
  readonly epoch: number;
  readonly counter: number;
}

/** The state change that the leader computed for a write. Followers apply it without executing the operation. */
export interface Transaction extends WriteExecution {
  readonly zxid: Zxid;
  readonly request: RequestId;
  readonly operation: WriteOperation;
}

export type History = SharedList<Transaction>;

/** Returns the last zxid among the first `length` transactions, or ⟨0,0⟩ if there is none. */
export const lastZxid = (history: History, length = history.length): Zxid =>
  history.at(length - 1)?.zxid ?? { epoch: 0, counter: 0 };

/** Orders zxids by epoch, then by counter. */
export const compareZxids = (a: Zxid, b: Zxid): number =>
  a.epoch - b.epoch || a.counter - b.counter;

/** Returns the length of the common prefix of two histories. */
export const commonPrefixLength = (a: History, b: History): number => {
  let length = Math.min(a.length, b.length);
  while (length > 0 && compareZxids(lastZxid(a, length), lastZxid(b, length)) !== 0) length--;
  return length;
};

/** Applies a transaction and records its result for retries. */
export const applyTransaction = (
  store: Store,
  { changes, request, result }: Transaction,
): Store => ({
  values: withChanges(store.values, changes),
  sessions: withEntry(store.sessions, request.client, { sequence: request.sequence, result }),
});

/** Formats a zxid as `⟨2,1⟩`. */
export const formatZxid = ({ counter, epoch }: Zxid): string => `⟨${epoch},${counter}⟩`;

/** Formats a state change as `x=7`. */
export const formatChange = ({ changes }: WriteExecution): string =>
  changes.map(({ key, value }) => `${key}=${value ?? 'none'}`).join(' ') || 'no change';

/** Formats a transaction as `⟨2,1⟩ x=7`. */
export const formatTransaction = (transaction: Transaction): string =>
  `${formatZxid(transaction.zxid)} ${formatChange(transaction)}`;
