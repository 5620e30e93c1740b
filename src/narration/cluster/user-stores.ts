/** Inspects the store in a user's or a student's protocol, which does not itself report what has become of a write. */

import { keyOf, type OperationRecord } from '../../sim/clients/operation.ts';
import { findStore } from '../../sim/data/find-store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isObject } from '../../sim/data/type-guards.ts';
import { SNAPSHOT_FIELDS } from '../../sim/machine/statechart.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { ClusterView } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { storedCopiesOf } from './copies.ts';
import { replacesWholeValue, updatesOneKey } from './updates.ts';

/** Counts the variables that could hold a store: lists, tables and records. */
const countCollections = (variables: object): number =>
  Object.entries(variables).filter(
    ([name, value]) => name !== 'self' && !SNAPSHOT_FIELDS.includes(name) && isObject(value),
  ).length;

/**
 * Whether it is unclear which variable is the store: the values on the stage come from a variable that was only
 * guessed, and the server has another that could be the real store.
 */
export const isUserStoreFieldAmbiguous = (
  { colours, holdings, listsVariables, replicaData, replicaFields }: Protocol,
  { servers }: ClusterView,
): boolean =>
  Boolean(listsVariables) &&
  colours !== 'epoch' &&
  !(holdings ?? replicaData ?? replicaFields) &&
  servers
    .map(({ state }) => Object(state))
    .some((each) => !('values' in each) && findStore(each) !== null && countCollections(each) > 1);

/**
 * Returns the servers at which a step has replaced a write with another write of its key, which may be a deletion. A
 * restart does not count, since it only forgets. Servers that have the write again are left out. The set is empty for a
 * built-in protocol, which reports its own overwrites.
 * @param identify returns a server's copy labelled with the request that it comes from, now or after an event
 */
export const findServersThatOverwrote = (
  protocol: Protocol,
  request: OperationRecord,
  { events, history, requests, servers, world }: ClusterView,
  identify: (server: NodeId, copy: Copy, event?: number) => Copy,
): ReadonlySet<NodeId> => {
  const replacers = new Set<NodeId>();
  if (protocol.builtInId || !replacesWholeValue(request)) return replacers;
  const key = keyOf(request.operation);
  const rivals = (history?.() ?? requests).filter(
    (each) => each.id !== request.id && updatesOneKey(each) && keyOf(each.operation) === key,
  );
  const isOwn = (...where: Parameters<typeof identify>): boolean =>
    identify(...where).request === request.id;
  const mayBeDeleted = rivals.some(({ operation }) => operation.kind === 'delete');
  const valuesIn = (state: NodeState): readonly Copy[] =>
    storedCopiesOf(protocol, state).copies.filter(
      (copy) => copy.key === key && copy.place.kind === 'key' && copy.state === 'applied',
    );
  // For each server that lacks the write now, whether it had it after its last event so far.
  const hadWrite = new Map(
    servers
      .filter(({ id }) => !valuesIn(world.node(id).state).some((copy) => isOwn(id, copy)))
      .map(({ id }) => [id, false]),
  );
  if (rivals.length === 0 || hadWrite.size === 0) return replacers;
  for (const { after, index, kind, node } of events?.() ?? []) {
    if (index < request.invokedByEvent || !node || !after || !hadWrite.has(node)) continue;
    const values = valuesIn(after);
    const hasWrite = values.some((copy) => isOwn(node, copy, index));
    if (hadWrite.get(node) && !hasWrite && kind !== 'start' && (values.length > 0 || mayBeDeleted))
      replacers.add(node);
    if (replacers.size === hadWrite.size) break;
    hadWrite.set(node, hasWrite);
  }
  return replacers;
};
