import { isWithheld } from '../../../check/changed/requirements.ts';
import { LONG_WAIT_MICROS } from '../../../check/metrics/blocked-requests.ts';
import {
  assembleVerdicts,
  describeVerdict,
  type MonitoredRun,
  type PropertyVerdict,
} from '../../../check/run/property-verdict.ts';
import {
  causeOf,
  isExpectedCause,
  type ViolationCause,
} from '../../../check/run/violation-cause.ts';
import { isExpectedViolation } from '../../../narration/results.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { convergenceLabel, criterionLabels } from '../../../session/verdicts/criteria.ts';
import {
  type AsyncCheckResults,
  currentCheckResults,
} from '../../../session/verdicts/current-results.ts';
import { isChanged } from '../../../sim/changes/changes.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import { CRITERIA } from '../../../sim/protocol/criteria.ts';
import type { Monitor } from '../../../sim/protocol/monitor.ts';
import type { Run } from '../../../sim/run/run.ts';

/**
 * A property's status at the moment shown. It is `judging` while a worker is still checking the property. `seen` and
 * `unseen` apply to coverage checks.
 */
export type VerdictStatus =
  | 'holds'
  | 'broken'
  | 'undecided'
  | 'doesNotApply'
  | 'judging'
  | 'seen'
  | 'unseen';

/** The section of the verdict list that a property belongs to. */
export type VerdictGroup = 'protocol' | 'clients' | 'servers' | 'sightings';

/** A property and its verdict, ready for display. */
export interface ShownVerdict {
  readonly id: string;
  readonly group: VerdictGroup;
  readonly title: string;
  readonly claim: string;
  /** The source that defines the property. */
  readonly source: string;
  readonly status: VerdictStatus;
  /**
   * Whether the protocol guarantees this property. Undefined for a changed algorithm, for a coverage check, and for a
   * property that does not apply or is still being checked.
   */
  readonly isGuaranteed?: boolean;
  /**
   * Describes the violation, the evidence or the coverage hit, why the check does not apply, or its progress. Null if
   * there is nothing to report.
   */
  readonly sentence: string | null;
  /** For a violated invariant, lines of text that describe the violating step and the servers' states. */
  readonly details?: readonly string[];
  /** For a violation outside the fault model, the assumption that was violated. */
  readonly assumption?: string | null;
  /**
   * True if the user has changed the algorithm, so that the property is checked as a requirement of the problem and not
   * as a guarantee.
   */
  readonly isRequirement?: true;
  /** Why the property was violated, such as `rule` for a rule that was switched off. Set only if it is violated. */
  readonly cause?: ViolationCause;
  /** True for a property with a deadline, whose violation says nothing about safety. */
  readonly isLiveness?: boolean;
  /** True if violating this property corrupts no data by itself. */
  readonly sparesData?: true | undefined;
  /** True if the violation is explained by a condition that the property excludes, such as message loss. */
  readonly isExcused?: true;
  /** True if the property says nothing about this protocol, so lists omit it. */
  readonly isIrrelevant?: true;
  /** The step that violated the property or satisfied the coverage check. */
  readonly at: { readonly event: number; readonly micros: Micros } | null;
}

/** The parts of a run that its verdicts are computed from. */
export type VerdictInputs = MonitoredRun & Pick<Run, 'events'>;

const STATUSES: Readonly<Record<PropertyVerdict['status'], VerdictStatus>> = {
  holds: 'holds',
  violated: 'broken',
  undecided: 'undecided',
  'not-applicable': 'doesNotApply',
  seen: 'seen',
  'not-seen': 'unseen',
};

/** Capitalises a sentence unless it starts with a node ID. */
const sentenceCase = (sentence: string): string =>
  /^[a-z]\d/.test(sentence) ? sentence : capitalised(sentence);

type Property = Pick<
  ShownVerdict,
  'id' | 'group' | 'title' | 'claim' | 'source' | 'isLiveness' | 'sparesData'
>;

const propertiesOf = ({ protocol, scenario }: VerdictInputs): readonly Property[] => {
  const monitors = (kind: Monitor['kind'], group: VerdictGroup): readonly Property[] =>
    protocol.monitors
      .filter((monitor) => monitor.kind === kind)
      .map(({ citation, claim, id, title, isAboutTime, isTimedSafety, sparesData }) => ({
        id,
        group,
        title,
        claim,
        source: citation.section,
        isLiveness: isAboutTime === true && isTimedSafety !== true,
        sparesData,
      }));
  const all: readonly Property[] = [
    ...monitors('always', 'protocol'),
    ...CRITERIA.map((id): Property => ({ id, group: 'clients', ...criterionLabels[id] })),
    { id: 'convergence', group: 'servers', isLiveness: true, ...convergenceLabel },
    ...monitors('sometimes', 'sightings'),
  ];
  return all.filter(({ id }) => !isWithheld(protocol, scenario, id));
};

/** Whether a violation is one that the unmodified protocol never promised to prevent. */
export const isViolationExpected = ({ cause }: Pick<ShownVerdict, 'cause'>): boolean =>
  isExpectedCause(cause);

/** Returns whether a violation is minor enough to be shown in amber instead of red. */
export const isAmberViolation = ({ cause, isLiveness, sparesData }: ShownVerdict): boolean =>
  isExpectedViolation(cause, sparesData ?? isLiveness);

/** Returns every property with its verdict at the moment shown, in display order. */
export const verdictsOf = (
  run: VerdictInputs,
  known: AsyncCheckResults,
): readonly ShownVerdict[] => {
  const verdicts = assembleVerdicts(run, currentCheckResults(run, known));
  const lastEventAt = (micros: Micros): number =>
    Math.min(run.eventCount, run.events.countUntil(micros)) - 1;
  return propertiesOf(run).map((property): ShownVerdict => {
    const verdict = verdicts.find(({ id }) => id === property.id);
    if (verdict === undefined) return { ...property, status: 'judging', sentence: null, at: null };
    const { assumption, atEvent, atMicros, lostWrites = 0, promised, status } = verdict;
    const sentence = describeVerdict(verdict);
    return {
      ...property,
      title: lostWrites > 0 ? `${property.title} (${lostWrites} lost)` : property.title,
      status: STATUSES[status],
      ...(verdict.kind !== 'sometimes' &&
        !isChanged(run.scenario) &&
        status !== 'not-applicable' && { isGuaranteed: promised }),
      sentence: sentence === null ? null : sentenceCase(sentence),
      ...(verdict.isIrrelevant && { isIrrelevant: true }),
      ...(verdict.isExcused && { isExcused: true }),
      ...(verdict.details && { details: verdict.details }),
      ...(isChanged(run.scenario) && { isRequirement: true }),
      assumption,
      ...(status === 'violated' && { cause: causeOf(run, verdict) }),
      at: atMicros === null ? null : { event: atEvent ?? lastEventAt(atMicros), micros: atMicros },
    };
  });
};

/**
 * Returns the verdicts that count as failures, most serious first: broken guarantees, expected violations (red before
 * amber), and then the coverage checks in `missed` that were not seen.
 */
export const failedVerdicts = (
  verdicts: readonly ShownVerdict[],
  missed: ReadonlySet<string>,
): readonly ShownVerdict[] => [
  ...verdicts.filter((verdict) => verdict.status === 'broken' && !isViolationExpected(verdict)),
  ...verdicts.filter((verdict) => isViolationExpected(verdict) && !isAmberViolation(verdict)),
  ...verdicts.filter(isAmberViolation),
  ...verdicts.filter(({ id, status }) => missed.has(id) && status === 'unseen'),
];

/**
 * Returns the IDs of the properties named in the scenario's expectations, or an empty set if the run has not ended yet.
 */
export const propertiesExpectedAtEnd = ({
  scenario,
  nowMicros,
}: Pick<Run, 'scenario' | 'nowMicros'>): ReadonlySet<string> =>
  new Set(
    nowMicros < scenario.untilMicros ? [] : scenario.expectations?.map(({ verdict }) => verdict),
  );

/** A client that has waited long for an answer. */
export interface LongWaitingClient {
  readonly client: NodeId;
  readonly waitedMicros: Micros;
}

/** Lists the clients whose operation has been pending for a long time, longest first. */
export const longWaitingClients = (
  run: Pick<Run, 'operations' | 'eventCount' | 'nowMicros'>,
): readonly LongWaitingClient[] =>
  run.operations
    .filter(
      ({ invokedByEvent, completedByEvent, invokedAtMicros }) =>
        invokedByEvent < run.eventCount &&
        (completedByEvent === null || completedByEvent >= run.eventCount) &&
        run.nowMicros - invokedAtMicros >= LONG_WAIT_MICROS,
    )
    .map(({ client, invokedAtMicros }) => ({
      client,
      waitedMicros: run.nowMicros - invokedAtMicros,
    }))
    .sort((one, other) => other.waitedMicros - one.waitedMicros);
