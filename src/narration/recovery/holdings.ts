import { COMPARED_ENTRIES } from '../../check/replicas/compare-logs.ts';
import { replicaHoldings, SNAPSHOT } from '../../kit/copies/holdings.ts';
import type { Copy, Holdings } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { holdingsOf } from '../cluster/copies.ts';

/** A copy that a server has, its knowledge that an entry is committed, or a write that it has locked. */
export interface Holding {
  /** Equal at two servers that hold the same. */
  readonly id: string;
  readonly kind: 'item' | 'commit' | 'lock';
  readonly label: string;
}

/** Returns a server's chips, or the copies in its `replicaData` where the chips leave out its log or show only variables. */
const recoveredHoldings = (protocol: Protocol, state: NodeState): Holdings => {
  const drawn = holdingsOf(protocol, state);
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

/** Identifies a server's copies, apart from no-ops. */
export const writesHeldBy = (protocol: Protocol, server: NodeState): ReadonlySet<string> =>
  new Set(
    copiesOf(protocol, server).flatMap(({ id, isNoOp, request }) =>
      isNoOp ? [] : `${id} ${request}`,
    ),
  );

/** Lists what a server's copies show that it knows. Of a long log, only the end is listed. */
export const replicatedItemsOf = (protocol: Protocol, server: NodeState): readonly Holding[] =>
  copiesOf(protocol, server).flatMap((copy): Holding | Holding[] => {
    const { place, request, state, version } = copy;
    const id = `${copy.id} ${version} ${request}`;
    const label = copy.id === SNAPSHOT ? 'a snapshot' : (copy.longLabel ?? copy.label);
    if (place.kind === 'index') {
      const position = `${place.log} ${place.index}`;
      const item: Holding = { id: `${position} ${id}`, kind: 'item', label };
      return state === 'applied' ? [item, { id: position, kind: 'commit', label }] : item;
    }
    if (state === 'held') return [];
    const kind = state === 'locked' ? 'lock' : 'item';
    return { id: `${kind} ${place.kind === 'slot' ? place.name : id}`, kind, label };
  });
