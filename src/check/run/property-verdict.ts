import { operationsAfter } from '../../sim/clients/operations-log.ts';
import type { Micros } from '../../sim/data/time.ts';
import { withAssumption } from '../../sim/protocol/assumptions.ts';
import { COMMON_PROPERTIES, type CommonProperty } from '../../sim/protocol/criteria.ts';
import type { Evidence, Examination, ExcusedViolation } from '../../sim/protocol/evidence.ts';
import type { Monitor } from '../../sim/protocol/monitor.ts';
import { WITHHELD_REASON } from '../../sim/run/monitoring.ts';
import type { Run } from '../../sim/run/run.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { isWithheld } from '../changed/requirements.ts';
import type { CheckResult } from '../check-result.ts';
import { findReadOfInitialValue } from '../initial-values.ts';
import { declarationsFor } from './guarantees.ts';
import { createGuaranteeJudge, type GuaranteedRun } from './judge-guarantee.ts';

/** The verdict on one property of a run. */
export interface PropertyVerdict {
  readonly id: string;
  readonly title: string;
  /** An invariant, a coverage check, a criterion on the client history, or a check of the replicas. */
  readonly kind: 'always' | 'sometimes' | 'history' | 'servers';
  readonly status: 'holds' | 'violated' | 'not-applicable' | 'undecided' | 'seen' | 'not-seen';
  /** True if it holds or was seen, and null if it does not apply or is undecided. */
  readonly holds: boolean | null;
  /** Whether the protocol guarantees it with this run's parameters, rules and faults. */
  readonly promised: boolean;
  /** Every broken assumption of the guarantee, as one clause; null if there is none. */
  readonly assumption: string | null;
  /** Describes the violation, what was seen, or why nothing was checked. */
  readonly sentence: string | null;
  /** For a violated invariant: the step and the servers' states, as lines. */
  readonly details?: readonly string[];
  /** The cases examined without a violation. Every verdict that holds has some. */
  readonly evidence: Evidence | null;
  readonly atMicros: Micros | null;
  readonly atEvent: number | null;
  /** The number of acknowledged writes lost. Only `no-lost-writes` has it. */
  readonly lostWrites?: number;
  /** Set if a criterion is unjudged because the history has no case for it to examine. */
  readonly isVacuous?: true;
  /**
   * Set if a condition that the guarantee excludes, such as slow links, loss, a pause or a restart, explains
   * the violation. It then fails no command, expectation, challenge or lab.
   */
  readonly isExcused?: true;
  /**
   * Set if lists for people leave the verdict out: the property makes no sense with this protocol and these
   * parameters, or it is a criterion that the protocol does not claim and that had nothing to check.
   */
  readonly isIrrelevant?: true;
}

/** The parts of a run that verdicts are assembled from. */
export interface MonitoredRun
  extends GuaranteedRun,
    Pick<Run, 'broken' | 'seen' | 'operations' | 'uncheckedReason' | 'examination'> {}

/** The results of the history and convergence checkers. */
export interface CheckResults extends Partial<Readonly<Record<CommonProperty, CheckResult>>> {
  readonly lostWrites?: number;
  /** The IDs of the lost writes, as far as they are known. */
  readonly lostRequests?: readonly string[];
}

type PropertyOutcome = Pick<
  PropertyVerdict,
  | 'status'
  | 'holds'
  | 'sentence'
  | 'details'
  | 'evidence'
  | 'atMicros'
  | 'atEvent'
  | 'isVacuous'
  | 'isExcused'
  | 'isIrrelevant'
> & {
  /** The broken assumption, if the check itself found one. */
  readonly assumption?: string;
};

const HOLDS: PropertyOutcome = {
  status: 'holds',
  holds: true,
  sentence: null,
  evidence: null,
  atMicros: null,
  atEvent: null,
};

const notApplicable = (reason: string): PropertyOutcome => ({
  ...HOLDS,
  status: 'not-applicable',
  holds: null,
  sentence: `It does not apply: ${reason}.`,
});

const WITHHELD = {
  ...notApplicable(WITHHELD_REASON),
  isIrrelevant: true,
  promised: false,
  assumption: null,
} as const;

const excusedOutcome = (
  {
    assumption,
    atEvent,
    atMicros,
    sentence,
  }: Omit<ExcusedViolation, 'atEvent'> & Pick<PropertyOutcome, 'atEvent'>,
  evidence: Evidence | null,
): PropertyOutcome => ({
  status: 'violated',
  holds: false,
  sentence: withAssumption(sentence, assumption),
  evidence,
  atMicros,
  atEvent,
  assumption,
  isExcused: true,
});

/** Judges a monitor that found no violation. It holds only with evidence and with nothing pending. */
const examinedOutcome = (examination: Examination): PropertyOutcome => {
  const { count, excused, isCompared, overdue, pending, plural, text } = examination;
  const evidence = count === 0 ? null : { count, text };
  if (overdue?.assumption === null) {
    const { atMicros, sentence } = overdue;
    return { ...HOLDS, status: 'violated', holds: false, sentence, atMicros };
  }
  if (excused !== undefined) return excusedOutcome(excused, evidence);
  if (overdue !== undefined)
    return excusedOutcome({ ...overdue, assumption: overdue.assumption, atEvent: null }, evidence);
  if (pending !== null)
    return {
      ...HOLDS,
      status: 'undecided',
      holds: null,
      sentence: `Pending: ${pending}.`,
      evidence,
    };
  const none = isCompared ? `No two ${plural} to compare.` : `No ${plural} to check.`;
  return evidence === null
    ? { ...HOLDS, status: 'not-applicable', holds: null, sentence: none }
    : { ...HOLDS, evidence };
};

const monitorOutcome = (run: MonitoredRun, { id, kind }: Monitor): PropertyOutcome => {
  const isInvariant = kind === 'always';
  const finding = (isInvariant ? run.broken : run.seen).find(
    ({ atEvent, monitor }) => monitor.id === id && atEvent < run.eventCount,
  );
  if (finding !== undefined) {
    const { atEvent, atMicros, violation } = finding;
    return {
      status: isInvariant ? 'violated' : 'seen',
      holds: !isInvariant,
      sentence: violation.sentence,
      ...(violation.details && { details: violation.details }),
      ...(violation.assumption !== undefined && { assumption: violation.assumption }),
      evidence: null,
      atMicros,
      atEvent,
    };
  }
  if (!isInvariant) return { ...HOLDS, status: 'not-seen', holds: false };
  const reason = run.uncheckedReason(id);
  const examination = run.examination(id);
  // An inactive monitor examines nothing.
  const isInactive = examination === null;
  if (reason !== null)
    return { ...notApplicable(reason), ...(isInactive && { isIrrelevant: true }) };
  if (examination === null) return HOLDS;
  const { assumption } = examination;
  const outcome = examinedOutcome(examination);
  return outcome.holds === false || assumption === undefined ? outcome : { ...outcome, assumption };
};

const checkOutcome = (result: CheckResult): PropertyOutcome => {
  switch (result.kind) {
    case 'holds':
      return { ...HOLDS, evidence: result.evidence ?? null };
    case 'violated': {
      const { atEvent, atMicros, excuse, sentence } = result;
      if (excuse !== undefined)
        return excusedOutcome({ atEvent, atMicros, sentence, assumption: excuse }, null);
      return { status: 'violated', holds: false, sentence, evidence: null, atMicros, atEvent };
    }
    case 'undecided':
      return {
        ...HOLDS,
        status: 'undecided',
        holds: null,
        sentence:
          'pending' in result
            ? `Pending: ${result.pending}.`
            : `Undecided after ${result.steps} search steps.`,
      };
    case 'doesNotApply':
      return {
        ...notApplicable(result.reason),
        ...(result.unjudged === 'vacuous' && { isVacuous: true }),
        ...(result.unjudged === 'irrelevant' && { isIrrelevant: true }),
      };
  }
};

const historyOutcome = (
  { eventCount, operations, scenario }: MonitoredRun,
  id: CommonProperty,
  result: CheckResult,
): PropertyOutcome => {
  if (!operations.some(({ invokedByEvent }) => invokedByEvent < eventCount))
    return notApplicable('no client has sent a request');
  const hasInitialState = Object.keys(scenario.disks ?? {}).length > 0;
  if (hasInitialState && result.kind === 'violated' && id !== 'no-lost-writes') {
    const read = findReadOfInitialValue(operationsAfter(operations, eventCount));
    if (read !== undefined)
      return {
        ...notApplicable(
          `${read.client} saw a value from the initial state, which no client wrote`,
        ),
        isVacuous: true,
      };
  }
  return checkOutcome(result);
};

/**
 * Combines monitor findings, checker results and guarantees into verdicts. This is the second half of
 * `judgeRun`; the page calls it with results from its worker. A property without a result is left out.
 */
export const assembleVerdicts = (
  run: MonitoredRun,
  results: CheckResults,
  monitors: readonly Monitor[] = run.protocol.monitors,
): readonly PropertyVerdict[] => {
  const { protocol, scenario } = run;
  const parameters = parametersOf(protocol, scenario);
  const judgeGuarantee = createGuaranteeJudge(run);
  const verdict = (
    { id, kind, title }: Pick<PropertyVerdict, 'id' | 'kind' | 'title'>,
    outcome: PropertyOutcome,
  ): PropertyVerdict => {
    if (isWithheld(protocol, scenario, id)) return { id, title, kind, ...WITHHELD };
    const { sentence, status } = outcome;
    const { assumption, guarantor, promised } = judgeGuarantee(id, outcome);
    // A deadline that passed after the last event fails a run only if it was owed.
    const isUnowedStall =
      kind === 'always' &&
      status === 'violated' &&
      outcome.atEvent === null &&
      (guarantor === null || assumption !== null);
    const isIdleCriterion =
      kind === 'history' &&
      status === 'not-applicable' &&
      !declarationsFor(protocol, id, parameters).some(({ holds }) => holds);
    return {
      id,
      title,
      kind,
      ...outcome,
      ...(isUnowedStall && { isExcused: true }),
      ...(isIdleCriterion && { isIrrelevant: true }),
      promised,
      assumption,
      sentence:
        status === 'violated' && sentence !== null
          ? withAssumption(sentence, assumption)
          : sentence,
      ...(id === 'no-lost-writes' && { lostWrites: results.lostWrites ?? 0 }),
    };
  };
  return [
    ...monitors.map((monitor) => verdict(monitor, monitorOutcome(run, monitor))),
    ...COMMON_PROPERTIES.flatMap((id) => {
      const result = results[id];
      if (result === undefined) return [];
      return id === 'convergence'
        ? verdict({ id, title: id, kind: 'servers' }, checkOutcome(result))
        : verdict({ id, title: id, kind: 'history' }, historyOutcome(run, id, result));
    }),
  ];
};

/** Returns a verdict's sentence, or else its evidence. A pending property shows both. */
export const describeVerdict = ({ evidence, sentence, status }: PropertyVerdict): string | null => {
  if (evidence === null) return sentence;
  if (sentence === null) return `${evidence.text}.`;
  return status === 'undecided' ? `${sentence} So far: ${evidence.text}.` : sentence;
};

/** Returns whether a property is violated without an excuse. Only such a violation fails a command or a mark. */
export const isViolated = ({ isExcused, status }: PropertyVerdict): boolean =>
  status === 'violated' && isExcused !== true;

/**
 * Returns whether a property had nothing to check or its violation is excused. Either satisfies an
 * expectation that it holds: `expect safe` names every invariant, including those that do not apply.
 */
export const isVacuouslyTrue = (
  { holds, isExcused, isVacuous, kind }: PropertyVerdict,
  operationCount: number,
): boolean =>
  (isExcused === true && kind === 'always') ||
  (holds === null &&
    (isVacuous === true || kind === 'always' || (kind === 'history' && operationCount === 0)));
