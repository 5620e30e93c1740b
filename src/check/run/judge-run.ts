import { CRITERIA, type Criterion } from '../../sim/protocol/criteria.ts';
import type { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { toCheckResult } from '../check-result.ts';
import type { DurabilityWatch } from '../durability/durability-watch.ts';
import { lostWritesOf } from '../durability/run-lost-writes.ts';
import { requireEvidence } from '../evidence.ts';
import { judgeHistory } from '../judge.ts';
import { ReplicaHistory } from '../replicas/replica-history.ts';
import { convergenceOf } from '../replicas/run-convergence.ts';
import type { CriterionVerdict } from '../verdict.ts';
import {
  assembleVerdicts,
  type CheckResults,
  type MonitoredRun,
  type PropertyVerdict,
} from './property-verdict.ts';
import { clientHistoryOf, NO_SINGLE_KEY } from './run-history.ts';

/** A `Run`, or the equivalent that a `RunObserver` collects. */
type JudgeableRun = Pick<Run, keyof MonitoredRun | 'world'> & Partial<Pick<Run, 'records'>>;

export interface JudgeRunOptions {
  /** The IDs of the properties to judge; all by default. The others cost nothing. */
  readonly properties?: readonly string[] | undefined;
  /** The number of search steps after which a history criterion is undecided. */
  readonly budgetSteps?: number | undefined;
  /** Replica states collected while the run played. Without them, convergence replays the run. */
  readonly replicas?: ReplicaHistory;
  /** The same for `no-lost-writes`. */
  readonly durability?: DurabilityWatch;
}

const checkHistory = (
  { eventCount, operations }: JudgeableRun,
  criteria: readonly Criterion[],
  budgetSteps: number | undefined,
): CheckResults => {
  if (criteria.length === 0) return {};
  const history = clientHistoryOf(operations, eventCount);
  const options = { criteria, ...(budgetSteps !== undefined && { budgetSteps }) };
  const verdicts =
    history === null ? {} : judgeHistory(history, Number.POSITIVE_INFINITY, options).verdicts;
  const transactional: CriterionVerdict = { kind: 'doesNotApply', reason: NO_SINGLE_KEY };
  return Object.fromEntries(
    criteria.map((id) => [
      id,
      toCheckResult(requireEvidence(id, verdicts[id] ?? transactional, history ?? []), operations),
    ]),
  );
};

const checkDurability = (run: JudgeableRun, watch: DurabilityWatch | undefined): CheckResults => {
  const { count, ids, verdict } = lostWritesOf(run, watch);
  return { 'no-lost-writes': verdict, lostWrites: count, lostRequests: ids };
};

const replayReplicas = ({ protocol, records, scenario }: JudgeableRun): ReplicaHistory => {
  const replicas = new ReplicaHistory(protocol, serverIds(scenario));
  for (const record of records ?? []) replicas.take(record);
  return replicas;
};

/** Runs the checkers of the client history and of the replicas, up to a run's current moment. */
export const checkProperties = (
  run: JudgeableRun,
  { budgetSteps, durability, properties, replicas }: JudgeRunOptions = {},
): CheckResults => {
  const isRequested = (id: string): boolean => properties?.includes(id) ?? true;
  const criteria = CRITERIA.filter((id) => id !== 'no-lost-writes' && isRequested(id));
  return {
    ...checkHistory(run, criteria, budgetSteps),
    ...(isRequested('no-lost-writes') && checkDurability(run, durability)),
    ...(isRequested('convergence') && {
      convergence: toCheckResult(convergenceOf(run, replicas ?? replayReplicas(run))),
    }),
  };
};

/** Judges a run up to its current moment: the protocol's monitors, the history criteria, then convergence. */
export const judgeRun = (
  run: JudgeableRun,
  options: JudgeRunOptions = {},
): readonly PropertyVerdict[] =>
  assembleVerdicts(
    run,
    checkProperties(run, options),
    run.protocol.monitors.filter(({ id }) => options.properties?.includes(id) ?? true),
  );
