import {
  commandText,
  formatList,
  type NodeId,
  type RequestId,
  SharedList,
  SharedMap,
  type WriteExecution,
  type WriteOperation,
  withChanges,
} from '../../../kit/internal.ts';

/** A client's write. */
export interface Command {
  readonly operation: WriteOperation;
  readonly request: RequestId;
}

/** A log entry and the result of executing it locally. A null command marks the start of an epoch. */
export interface Entry extends WriteExecution {
  readonly epoch: number;
  readonly command: Command | null;
}

/** The log index and result of a client's latest write, used to deduplicate retries. */
export interface Session extends Pick<WriteExecution, 'result'> {
  readonly sequence: number;
  readonly index: number;
}

/** The replicated state: a key-value store, and the clients' sessions beside it. */
export interface Store {
  readonly values: ReadonlyMap<string, string>;
  readonly sessions: ReadonlyMap<NodeId, Session>;
}

const emptyStore: Store = { values: SharedMap.from(), sessions: SharedMap.from() };

/** The first log index of an epoch. */
export interface EpochStart {
  readonly epoch: number;
  readonly index: number;
}

/** Applies consecutive entries, starting at `firstIndex`, and returns the new store. */
export const applyEntries = (
  store: Store,
  entries: readonly Entry[],
  firstIndex: number,
): Store => {
  if (entries.length === 0) return store;
  const sessions = new Map(store.sessions);
  entries.forEach(({ command, result }, offset) => {
    if (command === null) return;
    const { client, sequence } = command.request;
    sessions.set(client, { sequence, index: firstIndex + offset, result });
  });
  const changes = entries.flatMap((entry) => entry.changes);
  return { values: withChanges(store.values, changes), sessions };
};

/**
 * An immutable, compactable log indexed from 1. `snapshot` is the state at index `base`, and
 * `entries` follow it. `history` records the start of every epoch and is never compacted.
 */
export class Log {
  static readonly immutable = true;
  readonly base: number;
  readonly snapshot: Store;
  readonly entries: SharedList<Entry>;
  readonly history: readonly EpochStart[];

  constructor(
    base = 0,
    snapshot = emptyStore,
    entries = SharedList.of<Entry>(),
    history: readonly EpochStart[] = [],
  ) {
    this.base = base;
    this.snapshot = snapshot;
    this.entries = entries;
    this.history = history;
  }

  /** The index of the last entry, or 0 if there has never been one. */
  get length(): number {
    return this.base + this.entries.length;
  }

  /** Returns the entry at an index, unless it is missing or compacted. */
  at(index: number): Entry | undefined {
    return this.entries.at(index - this.base - 1);
  }

  /** Returns the retained entries after an index. */
  after(index: number): readonly Entry[] {
    return this.entries.slice(index - this.base);
  }

  /**
   * Returns the epoch of the entry at an index, even if it is compacted; 0 if there is no such
   * entry.
   */
  epochAt(index: number): number {
    if (index > this.length) return 0;
    return this.history.findLast((start) => start.index <= index)?.epoch ?? 0;
  }

  /** Returns the last index whose entry is from this epoch or an earlier one, or 0. */
  endOfEpoch(epoch: number): number {
    const next = this.history.find((start) => start.epoch > epoch)?.index;
    return next === undefined ? this.length : next - 1;
  }

  append(...entries: readonly Entry[]): Log {
    let { history, length: index } = this;
    for (const { epoch } of entries) {
      index += 1;
      if (history.at(-1)?.epoch !== epoch) history = [...history, { epoch, index }];
    }
    return new Log(this.base, this.snapshot, this.entries.append(...entries), history);
  }

  /** Returns the log up to an index, which must not be below its base. */
  truncate(length: number): Log {
    const history = this.history.filter(({ index }) => index <= length);
    return new Log(this.base, this.snapshot, this.entries.truncate(length - this.base), history);
  }

  /** Compacts to `kept` entries once there are twice as many, but never past the index `until`. */
  compact(kept: number, until: number): Log {
    if (this.entries.length < 2 * kept) return this;
    const base = Math.min(this.length - kept, until);
    if (base <= this.base) return this;
    return new Log(base, this.store(base), SharedList.from(this.after(base)), this.history);
  }

  /** Returns the state after applying the log up to an index. */
  store(until = this.length): Store {
    return applyEntries(this.snapshot, this.entries.slice(0, until - this.base), this.base + 1);
  }
}

/** Returns the no-op entry with which a primary starts its epoch. */
export const epochMarker = (epoch: number): Entry => ({
  epoch,
  command: null,
  changes: [],
  result: { kind: 'done' },
});

/** Formats an entry for a log cell: `x=7`, `add y+1`, `epoch 2`. */
export const entryText = ({ command, epoch }: Pick<Entry, 'command' | 'epoch'>): string =>
  command === null ? `epoch ${epoch}` : commandText(command.operation);

const MAX_LISTED_ENTRIES = 4;

/** Formats entries for a sentence: `x=7 and y=8`. */
export const entriesText = (entries: readonly Pick<Entry, 'command' | 'epoch'>[]): string => {
  const names = entries.map((entry) =>
    entry.command === null ? `the ${entryText(entry)} marker` : entryText(entry),
  );
  const more = names.splice(MAX_LISTED_ENTRIES).length;
  return formatList(more > 0 ? [...names, `${more} more`] : names);
};
