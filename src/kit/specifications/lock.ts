import type { NodeId, OperationId } from '../../sim/data/identifiers.ts';
import { formatAlternatives } from '../presentation/words.ts';
import {
  type CompletedOperation,
  formatCall,
  type InvokedOperation,
  returnedText,
  watchHistory,
} from './history.ts';

type Holder = NodeId | null;

/** One way in which the history so far can be linearized. */
interface Configuration {
  readonly holder: Holder;
  /** The open operations that have taken effect, each with the holder just afterwards. */
  readonly applied: Readonly<Record<OperationId, Holder>>;
  /** By client and kind, how many operations with an unknown outcome have taken effect. */
  readonly spent: Readonly<Record<string, number>>;
}

const apply = (holder: Holder, { client, operation }: InvokedOperation): Holder => {
  if (operation.kind === 'lock(key)') return holder ?? client;
  return holder === client ? null : holder;
};

const groupOf = ({ client, operation }: InvokedOperation): string => `${client} ${operation.kind}`;

const spend = ({ spent }: Configuration, group: string): Configuration['spent'] => ({
  ...spent,
  [group]: (spent[group] ?? 0) + 1,
});

/** The linearizations of one lock's history, extended as operations complete. */
class Linearizations {
  #configurations: readonly Configuration[] = [{ holder: null, applied: {}, spent: {} }];
  readonly open = new Map<OperationId, InvokedOperation>();
  /** Operations with an unknown outcome may take effect at any later time. Those of a group are interchangeable. */
  readonly #unknown = new Map<
    string,
    { readonly call: InvokedOperation; readonly count: number }
  >();

  /** Ends an operation. Returns null if the history is still linearizable, or else the holders that it could have left. */
  complete(completion: CompletedOperation): readonly Holder[] | null {
    const { id, operation, outcome } = completion;
    const reachable = this.#reachable();
    const group = groupOf(completion);
    this.open.delete(id);
    if (outcome === 'unknown') {
      const count = (this.#unknown.get(group)?.count ?? 0) + 1;
      this.#unknown.set(group, { call: completion, count });
    }
    this.#configurations = reachable.flatMap((each): Configuration[] => {
      const { [id]: result, ...applied } = each.applied;
      if (result === undefined) return outcome === 'ok' ? [] : [each];
      if (outcome === 'unknown') return [{ ...each, applied, spent: spend(each, group) }];
      const fits = operation.kind !== 'lock(key)' || result === returnedText(completion);
      return outcome === 'ok' && fits ? [{ ...each, applied }] : [];
    });
    if (this.#configurations.length > 0) return null;
    return [...new Set(reachable.flatMap(({ applied }) => applied[id] ?? []))];
  }

  /** Lets pending operations take effect in every order. Of equal configurations, those that spend least remain. */
  #reachable(): readonly Configuration[] {
    const found = new Map<string, Configuration[]>();
    const spendsNoMore = (one: Configuration, other: Configuration): boolean =>
      Object.entries(one.spent).every(([group, count]) => count <= (other.spent[group] ?? 0));
    const queue = [...this.#configurations];
    for (const each of queue) {
      const { applied, holder, spent } = each;
      const name = JSON.stringify([holder, Object.entries(applied).sort()]);
      const alike = found.get(name) ?? [];
      if (alike.some((other) => spendsNoMore(other, each))) continue;
      found.set(name, [...alike.filter((other) => !spendsNoMore(each, other)), each]);
      for (const call of this.open.values()) {
        const next = apply(holder, call);
        if (!(call.id in applied))
          queue.push({ holder: next, applied: { ...applied, [call.id]: next }, spent });
      }
      for (const [group, { call, count }] of this.#unknown)
        if ((spent[group] ?? 0) < count)
          queue.push({ holder: apply(holder, call), applied, spent: spend(each, group) });
    }
    return [...found.values()].flat();
  }
}

/** Checks that the history of each lock is linearizable. */
export const watchLock = watchHistory(
  { noun: 'lock request' },
  (tally) => {
    const locks = new Map<string, Linearizations>();
    const lockOf = ({ operation }: InvokedOperation): Linearizations | null => {
      if (operation.kind !== 'lock(key)' && operation.kind !== 'unlock(key)') return null;
      const lock = locks.get(operation.key) ?? new Linearizations();
      locks.set(operation.key, lock);
      return lock;
    };
    return {
      invoke(call) {
        const lock = lockOf(call);
        // A client that crashed never completes its operation.
        for (const earlier of lock?.open.values() ?? [])
          if (earlier.client === call.client)
            lock?.complete({ ...earlier, outcome: 'unknown', result: null, answeredBy: null });
        lock?.open.set(call.id, call);
      },
      complete(completion, record) {
        const { answeredBy, operation, outcome } = completion;
        if (outcome === 'ok' && operation.kind === 'lock(key)') tally.count(record);
        const holders = lockOf(completion)?.complete(completion) ?? null;
        if (holders === null) return null;
        return outcome === 'fail'
          ? `${answeredBy} reported that ${formatCall(completion)} failed, but another client has seen its effect.`
          : `${answeredBy} answered ${formatCall(completion)} with the holder ${returnedText(completion) ?? 'nobody'}, but the holder could only be ${formatAlternatives(holders.map(String))}.`;
      },
    };
  },
  'Impossible reply about the lock',
);
