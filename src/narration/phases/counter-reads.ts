/** Judges a read by the clients' additions, if a user's file declares `specification: 'counter'`. */

import { precedesRequest } from '../../protocols/families/stores/judge-read.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { sum } from '../../sim/data/arithmetic.ts';
import type { ClusterView, Fate } from '../../sim/protocol/phases.ts';

interface Addition {
  readonly amount: number;
  readonly isAcknowledged: boolean;
}

/**
 * Returns the least and the greatest possible total, given that the additions which pass `isCertain` are included and
 * the others may be.
 */
const rangeOf = (additions: readonly Addition[], isCertain: (each: Addition) => boolean) => {
  const totalOf = (sign: number): number =>
    sum(additions.map((each) => (isCertain(each) || each.amount * sign > 0 ? each.amount : 0)));
  return { least: totalOf(-1), most: totalOf(1) };
};

/**
 * Marks a read's fate (its result) as inconsistent if it returned a total that the additions cannot give, or missed an
 * acknowledged addition. Otherwise returns the fate unchanged.
 */
export const judgeCounterRead = (
  read: OperationRecord,
  { history, requests }: ClusterView,
  fate: Fate,
): Fate => {
  const { completedByEvent, operation, result } = read;
  if (operation.kind !== 'get' || result?.kind !== 'value' || completedByEvent === null)
    return fate;
  const additions = (history?.() ?? requests).flatMap((each) =>
    each.operation.kind === 'add' &&
    each.operation.key === operation.key &&
    each.outcome !== 'fail' &&
    each.invokedByEvent < completedByEvent
      ? { amount: each.operation.amount, isAcknowledged: precedesRequest(each, read) }
      : [],
  );
  const total = Number(result.value);
  const possible = rangeOf(additions, () => false);
  if (total < possible.least || total > possible.most) {
    const bound = total > possible.most ? `at most ${possible.most}` : `at least ${possible.least}`;
    const text = `${fate.text.slice(0, -1)}, but the additions sum to ${bound}.`;
    return { ...fate, kind: 'impossible-read', effect: 'inconsistent', label: 'Impossible', text };
  }
  const fresh = rangeOf(additions, ({ isAcknowledged }) => isAcknowledged);
  if (!(total < fresh.least || total > fresh.most)) return fate;
  const text = `${fate.text.slice(0, -1)}, and missed an acknowledged addition.`;
  return { ...fate, kind: 'stale-read', effect: 'inconsistent', label: 'Stale', text };
};
