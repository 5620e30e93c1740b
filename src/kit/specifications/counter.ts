import { sum } from '../../sim/data/arithmetic.ts';
import type { OperationId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { formatTime } from '../presentation/words.ts';
import { describeHealth, Health, reportMiss } from './health.ts';
import {
  type CompletedOperation,
  formatCall,
  type InvokedOperation,
  returnedText,
  watchHistory,
} from './history.ts';

interface Addition {
  readonly key: string;
  readonly amount: number;
  acknowledgedAtMicros: Micros;
}

/** The additions that have taken effect or still may. */
class Additions {
  readonly #byId = new Map<OperationId, Addition>();

  readonly invoke = ({ id, operation }: InvokedOperation): void => {
    if (operation.kind !== 'add') return;
    const { amount, key } = operation;
    this.#byId.set(id, { key, amount, acknowledgedAtMicros: Number.POSITIVE_INFINITY });
  };

  complete({ id, outcome }: CompletedOperation, atMicros: Micros): void {
    const addition = this.#byId.get(id);
    if (outcome === 'fail') this.#byId.delete(id);
    if (outcome === 'ok' && addition !== undefined) addition.acknowledgedAtMicros = atMicros;
  }

  /** Returns the range of totals that include every addition acknowledged by the given time. */
  range(key: string, cutoffMicros: Micros) {
    const all = [...this.#byId.values()].filter((each) => each.key === key);
    const total = (sign: number): number =>
      sum(
        all
          .filter((each) => each.acknowledgedAtMicros <= cutoffMicros || each.amount * sign > 0)
          .map(({ amount }) => amount),
      );
    return {
      least: total(-1),
      most: total(1),
      hasSettled: all.some((each) => each.acknowledgedAtMicros <= cutoffMicros),
      onlyGrows: all.every(({ amount }) => amount >= 0),
    };
  }
}

/** Returns the key and total of a successful read, or null for another operation. */
const readOf = (completion: CompletedOperation): { key: string; total: number } | null =>
  completion.operation.kind === 'get' && completion.outcome === 'ok'
    ? { key: completion.operation.key, total: Number(returnedText(completion)) }
    : null;

/** Checks that a read is within what the additions requested so far can sum to. */
export const watchCounterValidity = watchHistory(
  { noun: 'read' },
  (tally) => {
    const additions = new Additions();
    return {
      invoke: additions.invoke,
      complete(completion, record) {
        additions.complete(completion, record.atMicros);
        const read = readOf(completion);
        if (read === null) return null;
        tally.count(record);
        const { least, most } = additions.range(read.key, -1);
        return read.total < least || read.total > most
          ? `${formatCall(completion)} at ${completion.answeredBy} returned ${read.total}, but the additions so far can only sum to between ${least} and ${most}.`
          : null;
      },
    };
  },
  'Read returned an impossible total',
);

/** Checks that after the deadline a read includes every acknowledged addition, and has caught up with earlier reads. */
export const watchCounterConvergence = (deadlineMicros: Micros) =>
  watchHistory({ noun: 'settled read' }, (tally, setup) => {
    const health = new Health(setup, deadlineMicros);
    const additions = new Additions();
    const reads: { key: string; total: number; atMicros: Micros }[] = [];
    return {
      observe: health.observe,
      invoke: additions.invoke,
      complete(completion, record) {
        additions.complete(completion, record.atMicros);
        const read = readOf(completion);
        if (read === null) return null;
        const { key, total } = read;
        if (!reads.some((each) => each.key === key && each.total >= total))
          reads.push({ ...read, atMicros: record.atMicros });
        const period = health.settledAt(completion.invokedAtMicros);
        if (period === undefined) return null;
        const cutoffMicros = completion.invokedAtMicros - period.boundMicros;
        const { hasSettled, least, most, onlyGrows } = additions.range(key, cutoffMicros);
        if (hasSettled) tally.count(record);
        const highest = reads.findLast((each) => each.key === key && each.atMicros <= cutoffMicros);
        const violation = (fact: string): string | null =>
          reportMiss(
            tally,
            record,
            period,
            `${formatCall(completion)} at ${completion.answeredBy} returned ${total}, although ${fact} and ${describeHealth(period)}.`,
          );
        // A total that is too high without any subtraction is invented, not late.
        if (total < least || (total > most && !onlyGrows))
          return violation(
            `the acknowledged additions made it ${total < least ? `at least ${least}` : `at most ${most}`}`,
          );
        return onlyGrows && highest !== undefined && total < highest.total
          ? violation(`a read returned ${highest.total} at ${formatTime(highest.atMicros)}`)
          : null;
      },
    };
  });
