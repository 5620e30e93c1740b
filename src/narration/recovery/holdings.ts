import { COMPARED_ENTRIES } from '../../check/replicas/compare-logs.ts';
import { replicaHoldings, SNAPSHOT } from '../../kit/copies/holdings.ts';
import type { Copy, Holdings } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { storedCopiesOf } from '../cluster/copies.ts';

/**
 * One thing that a server has: a copy of a write, the knowledge that a log entry is committed, or a lock on a write.
 */
export interface ReplicatedItem {
  /** A key that is equal at two servers that have the same thing. */
  readonly id: string;
  readonly kind: 'item' | 'commit' | 'lock';
  readonly label: string;
}

/**
 * Returns the copies that the stage draws for a server. If those leave out its log or are only variables, returns the
 * copies in its `replicaData` instead.
 */
const recoveredHoldings = (protocol: Protocol, state: NodeState): Holdings => {
  const drawn = storedCopiesOf(protocol, state);
  if (drawn.logs?.length) return drawn;
  const data = protocol.replicaData?.(state) ?? [];
  const hasOnlyVariables = drawn.copies.length > 0 && drawn.copies.every((copy) => copy.isVariable);
  return hasOnlyVariables || data.some(({ kind }) => kind === 'log')
    ? replicaHoldings(data)
    : drawn;
};

const copiesOf = (protocol: Protocol, state: NodeState): readonly Copy[] => {
  const { copies, logs = [] } = recoveredHoldings(protocol, state);
  const data = copies.filter(({ isVariable, place }) => !isVariable && place.kind !== 'index');
  for (const { copyAt, length, queued } of logs) {
    const hasOwnOrder = queued !== undefined && protocol.logs === 'own';
    for (
      let index = Math.max(1, length - COMPARED_ENTRIES);
      index <= length - (queued ?? 0);
      index++
    ) {
      const copy = copyAt(index);
      if (copy)
        data.push(
          hasOwnOrder ? { ...copy, place: { kind: 'slot', name: copy.version ?? copy.id } } : copy,
        );
    }
  }
  return data;
};

/** Returns a key for each write that a server stores, leaving out no-ops. */
export const writesHeldBy = (protocol: Protocol, server: NodeState): ReadonlySet<string> =>
  new Set(
    copiesOf(protocol, server).flatMap(({ id, isNoOp, request }) =>
      isNoOp ? [] : `${id} ${request}`,
    ),
  );

/** Lists the writes, commits and locks that a server has. For a long log, only the last entries are listed. */
export const replicatedItemsOf = (
  protocol: Protocol,
  server: NodeState,
): readonly ReplicatedItem[] =>
  copiesOf(protocol, server).flatMap((copy): ReplicatedItem | ReplicatedItem[] => {
    const { place, request, state, version } = copy;
    const id = `${copy.id} ${version} ${request}`;
    const label = copy.id === SNAPSHOT ? 'a snapshot' : (copy.longLabel ?? copy.label);
    if (place.kind === 'index') {
      const position = `${place.log} ${place.index}`;
      const item: ReplicatedItem = { id: `${position} ${id}`, kind: 'item', label };
      return state === 'applied' ? [item, { id: position, kind: 'commit', label }] : item;
    }
    if (state === 'held') return [];
    const kind = state === 'locked' ? 'lock' : 'item';
    return { id: `${kind} ${place.kind === 'slot' ? place.name : id}`, kind, label };
  });
