import { SNAPSHOT } from '../../kit/copies/holdings.ts';
import { storedCopiesOf } from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Copy, Holdings } from '../../sim/protocol/copies.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesAtLocation, copyContainsWrite, type ServerStoredData } from './columns.ts';

/** The maximum number of events that are read back to find what changed in the current step. */
const MAX_STEP_EVENTS = 200;

/** Returns the state that each server had at a time, for the servers that have had an event since then. */
export const statesAt = (
  { records, eventCount }: Pick<Run, 'records' | 'eventCount'>,
  micros: Micros,
): ReadonlyMap<NodeId, NodeState> => {
  const states = new Map<NodeId, NodeState>();
  for (let index = eventCount - 1; index >= eventCount - MAX_STEP_EVENTS; index--) {
    const record = records.at(index);
    if (record === undefined || record.atMicros < micros) break;
    // An action at a stop belongs to the next step.
    if (record.atMicros === micros && record.kind !== 'intervention') break;
    if (record.node !== null && record.before !== null) states.set(record.node, record.before);
  }
  return states;
};

const isApplied = ({ state }: Copy): boolean => state === 'applied';

/**
 * Returns the stored values that a server has lost in a crash, removed from its log, or dropped without applying them.
 * A value that was overwritten, compacted or handed to another server does not count as discarded.
 */
export const discardedCopies = (
  before: Holdings,
  now: Holdings,
  cluster: readonly Holdings[],
  isDown: boolean,
): readonly Copy[] =>
  before.copies.filter((copy) => {
    const { id, place } = copy;
    const isSame = (other: Copy): boolean => copyContainsWrite(other, id);
    if (copy.isVariable || id === SNAPSHOT) return false;
    const successors = copiesAtLocation(now, place) ?? [];
    if (successors.some((other) => isSame(other) || other.id === SNAPSHOT)) return false;
    const hasMoved = now.copies.some(
      (other) => isSame(other) && !copiesAtLocation(before, other.place)?.some(isSame),
    );
    if (hasMoved || (place.kind !== 'index' && now.copies.some(isSame))) return false;
    if (isDown && successors.length === 0) return true;
    if (place.kind === 'index') return !isApplied(copy) || successors.length > 0;
    if (isApplied(copy)) return false;
    const isNew = (other: Copy): boolean =>
      isApplied(other) && !before.copies.some((it) => it.id === other.id && isApplied(it));
    if (place.kind === 'key' && successors.some(isNew)) return false;
    return !cluster.some(({ copies }) => copies.some((it) => isApplied(it) && isSame(it)));
  });

/** If a violation's only evidence is one key of this server, returns the values that it last replaced there since a time. */
export const overwrittenEvidenceValues = (
  { eventCount, protocol, records }: Pick<Run, 'protocol' | 'records' | 'eventCount'>,
  { holdings, id }: ServerStoredData,
  [only, second]: readonly EvidencePlace[],
  sinceMicros: Micros,
): readonly Copy[] => {
  if (only?.node !== id || only.place?.kind !== 'key' || second) return [];
  const isGone = (copy: Copy): boolean =>
    isApplied(copy) &&
    !copy.isVariable &&
    !holdings.copies.some((it) => copyContainsWrite(it, copy.id));
  for (let index = eventCount - 1; index >= Math.max(0, eventCount - MAX_STEP_EVENTS); index--) {
    const record = records.at(index);
    if (record === undefined || record.atMicros < sinceMicros) break;
    if (record.node !== id || record.before === null) continue;
    const gone = copiesAtLocation(storedCopiesOf(protocol, record.before), only.place)?.filter(
      isGone,
    );
    if (gone?.length) return gone;
  }
  return [];
};
