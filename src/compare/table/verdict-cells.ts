import { CRITERIA } from '../../check/judge.ts';
import type { Evaluation } from '../../sim/protocol/evaluation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { RunMeasures } from '../runs/measure.ts';
import type { ComparisonCell, RunReference, VerdictCount } from './comparison.ts';

/** Consistency models from strong to weak. */
const models = [...CRITERIA.filter((id) => id !== 'no-lost-writes'), 'convergence'];

/** Returns a consistency model's name as it appears in a sentence. */
export const modelName = (id: string): string =>
  ({
    convergence: 'eventually consistent',
    sequential: 'sequentially consistent',
    causal: 'causally consistent',
    invariants: 'invariants hold',
  })[id] ?? id.replaceAll('-', ' ');

const violationsOf = (
  runs: readonly RunMeasures[],
  id: string | undefined,
): readonly RunReference[] =>
  runs.flatMap(({ seed, violations }) => {
    const found = violations.find(({ verdict }) => verdict === id);
    return found === undefined ? [] : [{ seed, atMicros: found.atMicros }];
  });

const atOutage = (run: RunMeasures | undefined): RunReference => ({
  seed: run?.seed ?? 0,
  atMicros: run?.writes.outage.atMicros ?? 0,
});

const countVerdict = (
  runs: readonly RunMeasures[],
  verdict: string,
  title: string,
): VerdictCount => {
  const broken = violationsOf(runs, verdict).length;
  const silent = runs.filter(({ unjudged }) => unjudged.includes(verdict)).length;
  return { verdict, title, held: runs.length - broken - silent, broken, silent };
};

/** Returns whether the protocol guaranteed a property in every run. */
export const isGuaranteed = (runs: readonly RunMeasures[], id: string): boolean =>
  runs.every(({ notGuaranteed }) => !notGuaranteed.includes(id));

/** Returns whether any client-visible consistency model could be checked. */
const hasClientVerdicts = (counts: readonly VerdictCount[]): boolean =>
  counts.some(({ broken, held, verdict }) => verdict !== 'convergence' && broken + held > 0);

/** The session guarantees, none of which implies another. */
const sessionModels: readonly string[] = [
  'read-your-writes',
  'monotonic-reads',
  'monotonic-writes',
  'writes-follow-reads',
];

/** Returns the strongest consistency models that the protocol guaranteed in every run. */
const guaranteedModels = (runs: readonly RunMeasures[]): readonly string[] => {
  const all = models.filter((id) => isGuaranteed(runs, id));
  const [strongest = ''] = all;
  return sessionModels.includes(strongest)
    ? all.filter((id) => sessionModels.includes(id))
    : all.slice(0, 1);
};

/** Summarises which consistency models and invariants held. */
export const consistencyCell = (
  runs: readonly RunMeasures[],
  protocol: Protocol,
  { convergence }: Evaluation,
): ComparisonCell => {
  const counts = models.map((id) => countVerdict(runs, id, modelName(id)));
  const monitors = protocol.monitors.filter(({ kind }) => kind === 'always');
  const promises = monitors.map(({ id, title }) => countVerdict(runs, id, title));
  const invariants = promises.filter(
    (_, index) => monitors[index]?.about !== 'acknowledged-writes' && !monitors[index]?.isAboutTime,
  );
  const hasReads = hasClientVerdicts(counts);
  const held = hasReads
    ? (counts.find((count) => count.held === runs.length)?.verdict ?? null)
    : null;
  const broke = counts.findLast(({ broken }) => broken > 0)?.verdict ?? null;
  const brokenPromise = invariants.find(({ broken }) => broken > 0) ?? null;
  // A commit protocol is judged by atomicity, not by side properties that it never promises.
  const atomicity = monitors.find(({ about }) => about === 'whole-transactions');
  const required = atomicity ? [atomicity.id] : invariants.map(({ verdict }) => verdict);
  const isSafe = required.length > 0 && required.every((id) => isGuaranteed(runs, id));
  const guaranteed = hasReads ? held !== null && isGuaranteed(runs, held) : isSafe;
  const forReads = guaranteedModels(runs);
  const own = isSafe ? [atomicity ? 'atomic' : 'invariants'] : [];
  // Invariants say nothing about what reads return, and a model says nothing without reads.
  const guarantees = hasReads
    ? forReads
    : own.length > 0
      ? own
      : forReads.filter((id) => id === 'convergence');
  const shown = violationsOf(runs, broke ?? brokenPromise?.verdict)[0] ?? atOutage(runs[0]);
  return {
    kind: 'consistency',
    guarantees,
    ...(convergence?.every((id) => isGuaranteed(runs, id)) && { converges: true }),
    ...(hasReads &&
      !protocol.guarantees.some(({ verdict }) => models.includes(verdict)) && {
        isUndeclared: true,
      }),
    held,
    guaranteed,
    broke,
    counts,
    promises,
    brokenPromise,
    shown,
  };
};

/** Summarises whether transactions were atomic. */
export const transactionsCell = (
  runs: readonly RunMeasures[],
  { monitors }: Protocol,
): ComparisonCell => {
  const violations = violationsOf(
    runs,
    monitors.find(({ about }) => about === 'whole-transactions')?.id,
  );
  const [shown] = violations;
  return shown === undefined
    ? { kind: 'answer', is: 'good', text: 'yes, atomic in every run', shown: atOutage(runs[0]) }
    : {
        kind: 'answer',
        is: 'poor',
        text: `not atomic in ${violations.length} of ${runs.length} runs`,
        shown,
      };
};

/** Summarises which clients were unable to write during the fault. */
export const blockedCell = (
  runs: readonly RunMeasures[],
  clients: number,
  writeLatency: ComparisonCell,
): ComparisonCell => {
  const windowMicros = runs[0]?.availability?.windowMicros;
  if (windowMicros === undefined) return { kind: 'none', reason: 'no lasting fault' };
  if (writeLatency.kind === 'number' && writeLatency.spread.p50 > windowMicros) {
    return { kind: 'none', reason: 'a write takes longer than the fault' };
  }
  const blockedIn = ({ availability }: RunMeasures): number => availability?.blocked.length ?? 0;
  const affected = runs
    .filter((run) => blockedIn(run) > 0)
    .sort((a, b) => blockedIn(a) - blockedIn(b));
  const typical = affected[(affected.length - 1) >> 1];
  if (typical === undefined)
    return { kind: 'answer', is: 'good', text: 'nobody', shown: atOutage(runs[0]) };
  const total = affected.filter((run) => blockedIn(run) === clients).length;
  const inRuns = (count: number): string =>
    count === runs.length ? '' : ` in ${count} of ${runs.length} runs`;
  const everybody = `everybody${inRuns(total)}`;
  const shown = atOutage(typical);
  if (blockedIn(typical) === clients) return { kind: 'answer', is: 'poor', text: everybody, shown };
  const some = `some clients (${blockedIn(typical)} of ${clients})${inRuns(affected.length)}`;
  return { kind: 'answer', is: 'fair', text: total > 0 ? `${some}; ${everybody}` : some, shown };
};
