import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';
import type { CopyReader, ServerStorageSnapshot } from './copies.ts';

/** A write to a register, and the state of the server that acknowledged it. */
export interface Acknowledgement {
  readonly key: string;
  readonly value: string | null;
  readonly state: NodeState;
}

interface DiscardSearch {
  /** The last two acknowledgements of each key. */
  readonly latest: readonly (readonly Acknowledgement[])[];
  readonly survivors: readonly ServerStorageSnapshot[];
  readonly reader: CopyReader;
}

/**
 * Returns a clause that names a write which every replica has replaced by a conflicting one. For example, n1
 * acknowledges x=tea and n2, which has not seen it, acknowledges x=milk. If all replicas now show milk, tea was
 * discarded. Had n2 seen tea first, tea would only be overwritten.
 *
 * Only the last two writes of each key are compared, so null does not rule out an earlier discard.
 */
export const describeDiscardedWrite = (
  { replicaData }: Protocol,
  { latest, reader, survivors }: DiscardSearch,
): string | null => {
  const storeOf = ({ state }: Acknowledgement) =>
    replicaData?.(state).find((data) => data.kind === 'versions');
  const isDiscarded = (loser: Acknowledgement, winner: Acknowledgement): boolean => {
    const { key, value } = loser;
    if (value === null || winner.value === null || value === winner.value) return false;
    const shown = new Set(survivors.flatMap((copy) => reader.valueOf(copy, key)?.value ?? []));
    if (shown.size !== 1 || !shown.has(winner.value)) return false;
    const store = storeOf(loser);
    const version = store?.versions
      .get(key)
      ?.find((each) => store.describe(each, key).value === value);
    return version !== undefined && storeOf(winner)?.hasSeen(version, key) === false;
  };
  for (const pair of latest)
    for (const [loser, winner] of [pair, pair.toReversed()])
      if (loser && winner && isDiscarded(loser, winner))
        return `including ${loser.key}=${loser.value}, which was discarded in favour of ${winner.key}=${winner.value}`;
  return null;
};
