import { elementsOf } from '../../sim/clients/elements.ts';
import { describeAcknowledgement, describeOperation } from '../describe.ts';
import { byKey, endOf, type HistoryOperation, isWrite, precedesInRealTime } from '../history.ts';
import { isElement, viewKeys } from '../key-view.ts';
import { type CriterionVerdict, holdsExcept } from '../verdict.ts';
import { findLostAddition, isCounter } from './lost-additions.ts';
import { writtenValues } from './written-values.ts';

/** A replica's key-value store with all committed operations applied. */
export interface ReplicaState {
  readonly replica: string;
  readonly store: Readonly<Record<string, string>>;
}

/** An acknowledged write that has been lost. */
export interface LostWrite {
  readonly write: HistoryOperation;
  /** The first read that reveals the loss. */
  readonly shownBy: HistoryOperation;
  readonly atMicros: number;
}

/**
 * Finds acknowledged writes that reads show to be lost.
 *
 * A write is lost if a read invoked after its acknowledgement returns a state that cannot contain
 * it, and no read that completes after that read's invocation returns a state that can. A state can
 * contain the write if it shows its value, or that of another write that may have overwritten it
 * because it does not certainly precede it in real time. Stale reads followed by fresh ones are
 * therefore not a loss.
 *
 * @param replicas the servers' stores if known, including the disks of crashed servers. A write
 *   that one of them may still contain is not lost, whatever reads return.
 */
export const findLostWrites = (
  history: readonly HistoryOperation[],
  replicas: readonly ReplicaState[] = [],
): readonly LostWrite[] => {
  const lost: LostWrite[] = [];
  for (const [key, records] of byKey(history)) {
    if (isCounter(records)) {
      const found = findLostAddition(
        records,
        replicas.map(({ store }) => Number(storedValue(store, key))),
      );
      if (found !== null) lost.push({ ...found, atMicros: endOf(found.shownBy) });
      continue;
    }
    const contains = containment(records);
    if (typeof contains === 'string') continue;
    const isHeld = (write: HistoryOperation): boolean =>
      replicas.some(({ store }) => contains(storedValue(store, key), write));
    const reads = records
      .filter(({ operation, outcome }) => operation.kind === 'get' && outcome === 'ok')
      .sort((a, b) => endOf(b) - endOf(a));
    for (const write of records) {
      if (!isAcknowledgedWrite(write)) continue;
      let shownBy: HistoryOperation | null = null;
      let seenUntil = Number.NEGATIVE_INFINITY;
      const lacking: HistoryOperation[] = [];
      for (const read of reads) {
        if (contains(valueRead(read), write)) {
          seenUntil = endOf(read);
          break;
        }
        if (precedesInRealTime(write, read)) lacking.push(read);
      }
      for (const read of lacking) if (read.invokedAtMicros > seenUntil) shownBy = read;
      if (shownBy !== null && !isHeld(write))
        lost.push({ write, shownBy, atMicros: endOf(shownBy) });
    }
  }
  return lost.sort((a, b) => a.atMicros - b.atMicros);
};

/** Checks that no acknowledged write is lost, judging by reads. See `findLostWrites`. */
export const judgeLostWrites = (
  history: readonly HistoryOperation[],
  replicas: readonly ReplicaState[] = [],
): CriterionVerdict => {
  const missed = findLostWrites(history, replicas);
  const finalReads = byKey(history.filter(({ isFinal }) => isFinal));
  // Where a test makes final reads, an earlier read may only be stale.
  const first = missed.find(
    ({ write }) =>
      finalReads.get(write.operation.key)?.some(({ outcome }) => outcome === 'ok') ?? true,
  );
  if (first === undefined && missed.length > 0)
    return {
      kind: 'doesNotApply',
      reason: 'no final read returned, and the earlier reads that miss a write may only be stale',
      unjudged: 'partial',
    };
  if (first === undefined) return holdsWhereJudged(history, isCounter);
  return {
    kind: 'violated',
    operations: [first.write.id, first.shownBy.id],
    tried: [{ before: first.write.id, after: first.shownBy.id, because: 'real-time' }],
    sentence: `${describeAcknowledgement(first.write)}, but then ${describeOperation(first.shownBy)}, and no later read reflects that write`,
    firstBrokenAtMicros: first.atMicros,
  };
};

const storedValue = (store: Readonly<Record<string, string>>, key: string): string | null =>
  Object.hasOwn(store, key) ? (store[key] ?? null) : null;

const valueRead = ({ result }: HistoryOperation): string | null | readonly string[] => {
  if (result?.kind === 'list') return result.values;
  return result?.kind === 'value' ? result.value : null;
};

const isAcknowledgedWrite = ({ operation, outcome, result }: HistoryOperation): boolean =>
  outcome === 'ok' && isWrite(operation) && !(result?.kind === 'swapped' && !result.swapped);

const holdsWhereJudged = (
  history: readonly HistoryOperation[],
  isJudgedSeparately?: typeof isCounter,
): CriterionVerdict => {
  const keys = byKey(history);
  const silent = [...keys].flatMap(([key, records]) => {
    if (isJudgedSeparately?.(records)) return [];
    const contains = containment(records);
    return typeof contains === 'string' ? [{ key, reason: contains }] : [];
  });
  return holdsExcept(silent, keys.size);
};

type Contains = (shown: string | null | readonly string[], write: HistoryOperation) => boolean;

/**
 * Returns a test of whether a state of this key can contain a write, or the reason that there is
 * none.
 */
const containment = (records: readonly HistoryOperation[]): Contains | string => {
  if (records.some(({ operation }) => isElement(operation))) return containmentOfElements(records);
  for (const { id, operation } of records) {
    if (operation.kind === 'other')
      return `${id} uses ${operation.asked}, which the checker does not model`;
    if (operation.kind === 'deleteAt')
      return `${id} removes an element, so a missing element need not be lost`;
  }
  const adding = records.find(({ operation }) => operation.kind === 'add');
  if (adding !== undefined)
    return `${adding.id} adds to a number, which does not identify individual writes`;

  const leaving = new Map<string | null, HistoryOperation[]>();
  for (const record of records) {
    const { operation, outcome, result } = record;
    const isRefused = result?.kind === 'swapped' && !result.swapped;
    if (operation.kind === 'get' || outcome === 'fail' || isRefused) continue;
    const left = 'value' in operation ? operation.value : null;
    const others = leaving.get(left);
    if (others === undefined) leaving.set(left, [record]);
    else others.push(record);
  }
  return (shown, write) => {
    if (shown !== null && typeof shown !== 'string') return true;
    const writers = leaving.get(shown);
    if (writers === undefined) return shown !== null; // a value that no client wrote proves nothing
    return writers.some((other) => other === write || !precedesInRealTime(other, write));
  };
};

const containmentOfElements = (records: readonly HistoryOperation[]): Contains | string => {
  const view = viewKeys(records).get(records[0]?.operation.key ?? '');
  if (view?.kind === 'opaque') return view.reason;
  const written = writtenValues(records);
  return (shown, { operation }) => {
    if (!isElement(operation)) return true;
    const elements =
      typeof shown === 'string' ? elementsOf({ value: shown }, written) : (shown ?? []);
    return elements.includes(operation.value);
  };
};
