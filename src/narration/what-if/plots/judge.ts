import { resultText } from '../../../kit/presentation/words.ts';
import { isRead, type Operation } from '../../../sim/clients/operation.ts';
import { returnedElements } from '../../../sim/clients/returned-elements.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Phases } from '../../../sim/protocol/phases.ts';
import type { CaseOutcome } from '../../../sim/protocol/tables.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { ShortResultSummary } from '../../endings/fate-summary.ts';
import { type FinalClaims, finalClaimsOf } from '../../endings/final-state.ts';
import { summariseEnding } from '../../endings/summary.ts';
import { harmOfClaim } from '../../model/harm.ts';
import { resultStyleOfKind } from '../../model/report.ts';
import { hasTakenEffect, type RequestResult } from '../../model/result.ts';

/**
 * How a run ends, in three forms: the summary that a cell shows, the `outcome` to compare with the protocol's
 * prediction, and the full `text`.
 */
export interface CaseRunJudgement extends ShortResultSummary {
  readonly outcome: CaseOutcome;
  readonly text: string;
  readonly requests: readonly RequestResult[];
}

const outcomeOf = ({ condition, fates, violation }: FinalClaims): CaseOutcome => {
  if (violation || [condition, ...fates].some((each) => harmOfClaim(each) === 'damage'))
    return 'damage';
  const writes = fates.filter(({ request }) => !isRead(request.operation.kind));
  const [first, second] = writes.map(({ result }) => hasTakenEffect(result));
  if (second === true) return first ? 'both' : 'second';
  if (second === false) return first ? 'first' : 'neither';
  if (harmOfClaim(condition) === 'blocked') return 'blocked';
  if (first) return 'done';
  return writes[0]?.result.effect === 'refused' ? 'refused' : 'undone';
};

/** Judges a run by the results of its requests. `absent` lists the servers that are still down or cut off. */
export const judgeCaseRun = (
  state: FinalClaims,
  absent: readonly NodeId[] = [],
): CaseRunJudgement => ({
  ...summariseEnding(state, absent),
  outcome: outcomeOf(state),
  requests: state.fates.map(({ result }) => result),
});

/** Returns the current state of a run whose last request has ended, without simulating ahead. */
export const claimsWithoutLookahead = (run: Run, phases: Phases<never>): FinalClaims =>
  finalClaimsOf(run, { ...phases, horizonMicros: 1 });

/** Whether a read's values show the effect of all of some concurrent writes. */
const reflectsAll = (values: readonly string[], writes: readonly Operation[]): boolean => {
  const sum = writes.reduce((total, each) => total + (each.kind === 'add' ? each.amount : 0), 0);
  return writes.every((each) => {
    if (each.kind === 'add') return Number(values[0]) === sum;
    return (each.kind !== 'put' && each.kind !== 'insert') || values.includes(each.value);
  });
};

/** Judges concurrent writes by the reads that have followed them. */
export const judgeWritesByLaterReads = (run: Run, phases: Phases<never>): CaseRunJudgement => {
  const { allows, fates } = claimsWithoutLookahead(run, phases);
  const ending = {
    text: fates.map((each) => each.text).join(' '),
    requests: fates.map(({ result }) => result),
  };
  const reads = run.operations.filter(({ operation }) => isRead(operation.kind));
  const writes = run.operations.filter((each) => !reads.includes(each));
  const values = reads.flatMap(({ result }) => (result ? resultText(result) || 'nothing' : []));
  const [value = '', other = value] = values;
  if (values.length < reads.length)
    return {
      ...ending,
      outcome: 'blocked',
      label: 'Unavailable',
      detail: 'a read fails',
      tone: 'caution',
    };
  if (value !== other)
    return {
      ...ending,
      outcome: 'diverged',
      label: 'Diverged',
      detail: `reads ${value} and ${other}`,
      tone: 'caution',
    };
  const hasAll = reflectsAll(
    reads[0] ? returnedElements(reads[0], writes) : [],
    writes.map(({ operation }) => operation),
  );
  const label = `Reads ${value}`;
  if (!hasAll && writes.some(({ outcome }) => outcome !== 'ok'))
    return {
      ...ending,
      label,
      outcome: 'undone',
      detail: 'a write had no acknowledgement',
      tone: 'neutral',
    };
  return hasAll
    ? { ...ending, label, outcome: 'both', detail: '', tone: 'good' }
    : {
        ...ending,
        label,
        outcome: 'damage',
        detail: 'an update is lost',
        tone: 'bad',
        resultStyle: resultStyleOfKind('discarded', allows),
      };
};
