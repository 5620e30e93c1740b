import { storedCopiesOf } from '../../narration/cluster.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesAtLocation } from './columns.ts';

type MergedRun = Pick<Run, 'protocol' | 'operations' | 'records' | 'eventCount'>;

/** The number of events after a request that are searched for the step that applied its write. */
const MAX_EVENTS_TO_WRITE = 200;

const storeOf = ({ protocol }: MergedRun, state: NodeState) =>
  protocol.replicaData?.(state).find((data) => data.kind === 'versions');

/** Returns the state of the first server that applied a write, just after it did. */
const stateOfWriter = (
  run: MergedRun,
  { id, key, place, value, version }: Copy,
): NodeState | undefined => {
  const request = run.operations.findLast(
    ({ invokedByEvent, operation }) =>
      invokedByEvent < run.eventCount &&
      operation.kind === 'put' &&
      operation.key === key &&
      operation.value === value,
  );
  if (request === undefined) return undefined;
  const end = Math.min(run.eventCount, request.invokedByEvent + MAX_EVENTS_TO_WRITE);
  for (const { after, node } of run.records.between(request.invokedByEvent, end)) {
    if (after === null || node === null || !isServerId(node)) continue;
    const copies = copiesAtLocation(storedCopiesOf(run.protocol, after), place);
    if (copies?.some((it) => it.id === id && it.version === version && it.state === 'applied'))
      return after;
  }
  return undefined;
};

/** Returns the values that a server has replaced with a concurrent write, as under last-writer-wins. */
export const valuesLostInMerge = (
  run: MergedRun,
  before: NodeState,
  now: NodeState,
): readonly Copy[] =>
  storedCopiesOf(run.protocol, before).copies.filter(({ id, isVariable, place, state }) => {
    if (place.kind !== 'key' || state !== 'applied' || isVariable) return false;
    const [winner, ...others] =
      copiesAtLocation(storedCopiesOf(run.protocol, now), place)?.filter(
        (it) => it.state === 'applied',
      ) ?? [];
    if (winner === undefined || winner.id === id || others.length > 0) return false;
    const [version, ...siblings] = storeOf(run, before)?.versions.get(place.key) ?? [];
    if (version === undefined || siblings.length > 0) return false;
    const writer = stateOfWriter(run, winner);
    return writer !== undefined && storeOf(run, writer)?.hasSeen(version, place.key) === false;
  });
