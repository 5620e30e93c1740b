import { isRead } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import type { Run } from '../../sim/run/run.ts';
import { count, describeMicros } from '../describe.ts';
import type { ReplicaState } from '../durability/lost-writes.ts';
import { toStore } from '../durability/run-lost-writes.ts';
import { nothingToCheck } from '../evidence.ts';
import type { CriterionVerdict } from '../verdict.ts';
import {
  type ConvergenceInput,
  describeQuietMoment,
  groupByState,
  judgeConvergence,
  STATE_HASH_KEY,
} from './convergence.ts';
import { allowanceAfter } from './deadline.ts';
import { describeFieldDifference } from './field-difference.ts';
import { replicaContents } from './replica-contents.ts';
import type { ReplicaHistory } from './replica-history.ts';

type JudgedRun = Pick<
  Run,
  'protocol' | 'scenario' | 'operations' | 'eventCount' | 'nowMicros' | 'world'
>;

/** Selects the replicas that must converge: the honest servers in the current membership. */
const comparedIn = ({ protocol, world }: JudgedRun): ReadonlySet<NodeId> => {
  const honest = world.nodeIds
    .map((id) => world.node(id))
    .filter(
      ({ behaviour, kind, status }) =>
        kind === 'server' && behaviour === null && status !== 'removed',
    );
  const members = protocol.replicaMembers?.(honest.filter(({ status }) => status === 'up'));
  return new Set(
    honest.flatMap(({ id }) => (members === undefined || members.includes(id) ? [id] : [])),
  );
};

/** Returns a condition other than a cut that stops messages and so excuses divergence, as a clause, or null. */
const excuseIn = (run: JudgedRun, loss: number): string | null => {
  const need = 'the deadline assumes that messages arrive';
  if (run.world.isHolding) return `with messages held back: ${need}`;
  const percent = Number((100 * loss).toPrecision(3));
  return percent > 0 ? `with ${percent}% message loss: ${need}` : null;
};

const withExcuse = (run: JudgedRun, loss: number, verdict: CriterionVerdict): CriterionVerdict => {
  const excuse = verdict.kind === 'violated' ? excuseIn(run, loss) : null;
  return verdict.kind === 'violated' && excuse !== null ? { ...verdict, excuse } : verdict;
};

/** Describes a fault that keeps replicas apart. */
const describeFault = ({ world }: JudgedRun): string => {
  const servers = world.nodeIds.map((id) => world.node(id)).filter(({ kind }) => kind === 'server');
  const stopped = servers.find(({ status }) => status === 'down' || status === 'paused');
  if (stopped !== undefined) return `${stopped.id} is ${stopped.status}`;
  const cut = world.cutLinks().find(({ from, to }) => isServerId(from) && isServerId(to));
  return cut === undefined
    ? 'a server has not started'
    : `the link from ${cut.from} to ${cut.to} is cut`;
};

/**
 * Returns the replicas' stores by hash, because the history keeps only the hashes of large ones.
 */
const storesIn = ({ protocol, world }: JudgedRun, servers: ReadonlySet<NodeId>) =>
  new Map(
    [...servers].map((id) => {
      const replica = replicaContents(protocol, world.node(id).state);
      const mark = replica === undefined ? '' : hashOf(replica);
      return [mark, { ...toStore(protocol, replica, mark), [STATE_HASH_KEY]: mark }] as const;
    }),
  );

/** Describes how the compared fields of two servers differ now, or returns null. */
const fieldDifference = (
  { protocol, world }: JudgedRun,
  first: ReplicaState,
  second: ReplicaState,
): string | null => {
  const held = ({ replica }: ReplicaState, field: string) => ({
    server: replica,
    value: (world.node(replica).state.context as Readonly<Record<string, unknown>>)[field], // a flat record
  });
  const differences = protocol.comparedFields?.flatMap(
    (field) => describeFieldDifference(field, held(first, field), held(second, field)) ?? [],
  );
  return differences?.[0] ?? null;
};

const NOT_REPLICATED: CriterionVerdict = {
  kind: 'doesNotApply',
  reason: 'the servers do not replicate data',
  unjudged: 'irrelevant',
};

const TOO_FEW: CriterionVerdict = {
  kind: 'doesNotApply',
  reason: 'there are no two replicas to compare',
};

const converged = (cases: number, text: string): CriterionVerdict => ({
  kind: 'holds',
  order: [],
  effects: [],
  silent: [],
  evidence: { count: cases, text },
});

/** Judges a sharded store by comparing each key among its own replicas, at the moment shown. */
const judgeByKey = (
  { nowMicros, protocol, world }: JudgedRun,
  servers: ReadonlySet<NodeId>,
  timing: Omit<ConvergenceInput, 'samples'>,
): CriterionVerdict => {
  const nodes = [...servers].map((id) => world.node(id));
  const stores = new Map(
    nodes.map(({ id, state }) => [
      id,
      new Map(Object.entries(protocol.describeNode(state).stores ?? {})),
    ]),
  );
  const compared = new Set<string>();
  for (const { id, state } of nodes) {
    for (const key of stores.get(id)?.keys() ?? []) {
      const replicas = (protocol.replicasOfKey?.(state, key) ?? [])
        .filter((replica) => servers.has(replica))
        .map((replica) => {
          const value = stores.get(replica)?.get(key);
          return { replica, store: value === undefined ? {} : { [key]: value } };
        });
      if (replicas.length > 1) compared.add(key);
      if (groupByState(replicas).length > 1)
        return judgeConvergence({ ...timing, samples: [{ atMicros: nowMicros, replicas }] });
    }
  }
  const { size } = compared;
  return size === 0
    ? { kind: 'doesNotApply', reason: 'no key has two replicas yet' }
    : converged(size, `the replicas of ${count(size, 'key')} are equal`);
};

/** Judges whether the replicas have converged after the last fault and write. */
export const convergenceOf = (
  run: JudgedRun,
  replicas: Pick<
    ReplicaHistory,
    'delayedWriteAtMicros' | 'healedAtMicros' | 'samplesFrom' | 'variety'
  >,
): CriterionVerdict => {
  const { eventCount, nowMicros, protocol, scenario, world } = run;
  const done = scenario.script.filter(({ atMicros }) => atMicros <= nowMicros);
  const { loss, restoredAtMicros, withinMicros } = allowanceAfter(
    protocol,
    scenario,
    done,
    world.degradation,
  );
  const repairedAtMicros = replicas.healedAtMicros(eventCount);
  const { replicas: replicaCount, states } = replicas.variety(eventCount);
  if (replicaCount < 2 && run.protocol.replicasOfKey === undefined) return NOT_REPLICATED;
  if (repairedAtMicros === null) return { kind: 'doesNotApply', reason: describeFault(run) };
  const healedAtMicros = Math.max(repairedAtMicros, restoredAtMicros);
  let lastWriteAtMicros: Micros | null = null;
  for (const record of run.operations) {
    if (record.invokedByEvent >= eventCount) continue;
    if (isRead(record.operation.kind) || record.operation.kind === 'administer') continue;
    const { completedByEvent, completedAtMicros } = record;
    if (completedByEvent === null || completedAtMicros === null || completedByEvent >= eventCount) {
      return { kind: 'doesNotApply', reason: 'a write is still pending' };
    }
    lastWriteAtMicros = Math.max(lastWriteAtMicros ?? 0, completedAtMicros);
  }
  // A delayed write can take effect long after its client has given up.
  lastWriteAtMicros &&= Math.max(lastWriteAtMicros, replicas.delayedWriteAtMicros(eventCount));
  const quietAtMicros = Math.max(healedAtMicros, lastWriteAtMicros ?? 0);
  const dueAtMicros = quietAtMicros + withinMicros;
  const compared = comparedIn(run);
  const timing = { healedAtMicros, lastWriteAtMicros, withinMicros };
  if (run.protocol.replicasOfKey !== undefined)
    return withExcuse(run, loss, judgeByKey(run, compared, timing));
  const sampled = replicas
    .samplesFrom(Math.min(dueAtMicros, nowMicros), eventCount)
    .map((sample) => ({
      ...sample,
      replicas: sample.replicas.filter(({ replica }) => compared.has(replica)),
    }));
  const judge = (samples: typeof sampled): CriterionVerdict =>
    judgeConvergence({
      describeDifference: (first, second) => fieldDifference(run, first, second),
      ...timing,
      samples: [...samples, { atMicros: nowMicros, replicas: samples.at(-1)?.replicas ?? [] }],
    });
  const verdict = judge(sampled);
  const latest = sampled.at(-1)?.replicas ?? [];
  // Replicas that agree before the deadline have met it.
  const isEarly = nowMicros < dueAtMicros && states > 1 && groupByState(latest).length === 1;
  if (verdict.kind === 'holds' || isEarly) {
    if (latest.length < 2) return TOO_FEW;
    if (states < 2) return nothingToCheck('no replica has changed');
    const when = isEarly
      ? `after ${describeQuietMoment(timing)}`
      : `at the deadline, ${describeMicros(dueAtMicros)}, and since`;
    return converged(latest.length, `${latest.length} replicas equal ${when}`);
  }
  if (verdict.kind !== 'violated') return verdict;
  // Only a violation justifies the cost of finding the differing keys.
  const stores = storesIn(run, compared);
  const explained = judge(
    sampled.map((sample) => ({
      ...sample,
      replicas: sample.replicas.map(({ replica, store }) => ({
        replica,
        store: stores.get(store[STATE_HASH_KEY] ?? '') ?? store,
      })),
    })),
  );
  return withExcuse(run, loss, explained);
};
