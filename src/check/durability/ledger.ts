/* What the durability watch remembers about one key. */
import type { NodeId } from '../../sim/data/identifiers.ts';
import { SharedMap } from '../../sim/data/shared-map.ts';
import type { Micros } from '../../sim/data/time.ts';
import { describeAcknowledgement, describeMicros } from '../describe.ts';
import type { HistoryOperation } from '../history.ts';
import type { Leader, ServerStorageSnapshot } from './copies.ts';
import type { Acknowledgement } from './discarded-write.ts';
import { keyTypeOf, writtenBy } from './missing-writes.ts';

/** Acknowledged writes of one key that the servers no longer reflect. */
export interface LostKeyWrites {
  readonly operations: readonly string[];
  readonly sentence: string;
  /** The clause of that sentence that says how the first write was lost. */
  readonly cause: string;
  readonly atEvent: number;
  readonly atMicros: Micros;
  /** Set if another variable of a user's server still has the write, so that a deadline and no event decided. */
  readonly isOverdue?: true;
}

/** What is known about one key. */
export interface Ledger {
  readonly key: string;
  /** The writes that may have taken effect, without those that a checked write has replaced. */
  writes: HistoryOperation[];
  /** The last event at which the key was checked or a write of it was acknowledged. */
  since: EventMoment;
  /** The server that acknowledged the latest write, if its store showed that write. */
  witness: Pick<ServerStorageSnapshot, 'id' | 'incarnation'> | null;
  /** The last two writes that had a witness. */
  latest: readonly Acknowledgement[];
  /** Whether a write has ever been found on a server. Otherwise the encoding may hide them. */
  isVisible: boolean;
  /** Whether a server's store has ever shown a write that it acknowledged. */
  isInStore: boolean;
  /** The number of writes of each value so far, with null for deletions. */
  valueCounts: SharedMap<string | null, number>;
  /** A loss that is withdrawn if the writes reappear, and the writes known when it was found. */
  open: {
    readonly loss: LostKeyWrites;
    readonly writes: readonly HistoryOperation[];
    readonly isOverwritten: boolean;
  } | null;
  final: readonly LostKeyWrites[];
  uncheckedReason: string | null;
  readonly acknowledgers: Set<NodeId | null>;
}

/** An event of the run, and its time. */
export type EventMoment = Pick<LostKeyWrites, 'atEvent' | 'atMicros'>;

/** Returns the ledger of a key that has no writes yet. */
export const createLedger = (key: string, since: EventMoment): Ledger => ({
  key,
  writes: [],
  since,
  witness: null,
  latest: [],
  isVisible: false,
  isInStore: false,
  valueCounts: SharedMap.from(),
  open: null,
  final: [],
  uncheckedReason: null,
  acknowledgers: new Set(),
});

/** Whether some replica should by now have counted every addition to a key. */
export const isMerged = (
  { acknowledgers }: Ledger,
  leader: Leader | null,
  isSettled: boolean,
): boolean => isSettled || leader !== null || acknowledgers.size === 1;

/** Counts the writes of a key that have the same value as this one. */
export const countEqual = ({ valueCounts }: Ledger, write: HistoryOperation): number =>
  valueCounts.get(writtenBy(write)) ?? 0;

/** Whether a key is a register that has been written more than once. */
export const isRewritten = (ledger: Ledger): boolean =>
  keyTypeOf(ledger.writes) === 'register' &&
  (ledger.valueCounts.size > 1 || ledger.writes.some((write) => countEqual(ledger, write) > 1));

/** Words the loss of a write that has been only in an undeclared variable since some moment. */
export const overdueLoss = (
  write: HistoryOperation,
  place: string,
  operations: readonly string[],
  { atEvent, atMicros }: EventMoment,
  dueAtMicros: Micros,
): LostKeyWrites => ({
  operations,
  sentence: `${describeAcknowledgement(write)}, but after the deadline for convergence, ${describeMicros(dueAtMicros)}, ${place}.`,
  cause: place,
  atEvent,
  atMicros: Math.max(atMicros, dueAtMicros),
  isOverdue: true,
});
