import { hashOf } from '../sim/fingerprint.ts';
import type { NodeId } from '../sim/identifiers.ts';
import { isRead } from '../sim/operation.ts';
import type { Run } from '../sim/run.ts';
import { defaultLinkSettings } from '../sim/scenario.ts';
import type { Micros } from '../sim/time.ts';
import { parametersOf } from '../sim/world/nodes.ts';
import {
  type ConvergenceInput,
  groupByState,
  judgeConvergence,
  STATE_HASH_KEY,
} from './consistency/convergence.ts';
import { count, describeMicros } from './describe.ts';
import type { ReplicaState } from './durability/lost-writes.ts';
import { describeFieldDifference } from './field-difference.ts';
import { replicaContents } from './replica-contents.ts';
import type { ReplicaHistory } from './replica-history.ts';
import { toStore } from './run-lost-writes.ts';
import type { Verdict } from './verdict.ts';

/** The default time allowed for convergence after the last fault and the last write. */
const USUALLY_WITHIN_MICROS: Micros = 1_000_000;

/** On slow links, convergence may take this many message delays. */
const MESSAGES_IN_A_ROW = 20;

/** Returns the time allowed for convergence with this run's protocol and links. */
const withinMicrosOf = ({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>): Micros => {
  const { latencyMicros } = { ...defaultLinkSettings, ...scenario.network };
  const between = scenario.regions?.latencyMicros.flat() ?? [];
  const slowest = Math.max(...[latencyMicros, ...between].map(([, most]) => most));
  return Math.max(
    protocol.convergesWithin?.(scenario.nodes, parametersOf(protocol, scenario)) ??
      USUALLY_WITHIN_MICROS,
    MESSAGES_IN_A_ROW * slowest,
  );
};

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

/** Returns a condition other than a cut that stops messages and so excuses divergence, or null. */
const whatHinders = ({ nowMicros, scenario, world }: JudgedRun): string | null => {
  if (world.isHolding) return 'messages are held back';
  const losing = new Set((scenario.network?.loss ?? 0) > 0 ? [''] : []);
  for (const { atMicros, intervention } of scenario.script) {
    if (atMicros > nowMicros || intervention.kind !== 'setLink') continue;
    const { from = '', settings, to = '' } = intervention;
    if (settings.loss === undefined) continue;
    const links = from + to;
    if (links === '') losing.clear();
    if (settings.loss > 0) losing.add(links);
    else losing.delete(links);
  }
  return losing.size > 0 ? 'links still lose messages' : null;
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

const TOO_FEW: Verdict = { kind: 'doesNotApply', reason: 'there are no two replicas to compare' };

const converged = (cases: number, text: string): Verdict => ({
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
): Verdict => {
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
  return size === 0 ? TOO_FEW : converged(size, `the replicas of ${count(size, 'key')} are equal`);
};

/** Judges whether the replicas have converged after the last fault and write. */
export const convergenceOf = (
  run: JudgedRun,
  replicas: Pick<ReplicaHistory, 'healedAtMicros' | 'samplesFrom'>,
): Verdict => {
  const { eventCount, nowMicros } = run;
  const withinMicros = withinMicrosOf(run);
  const healedAtMicros = replicas.healedAtMicros(eventCount);
  if (healedAtMicros === null) return { kind: 'doesNotApply', reason: 'a fault is still active' };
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
  const quietAtMicros = Math.max(healedAtMicros, lastWriteAtMicros ?? 0);
  const dueAtMicros = quietAtMicros + withinMicros;
  const compared = comparedIn(run);
  if (run.protocol.replicasOfKey !== undefined) {
    const verdict = judgeByKey(run, compared, { healedAtMicros, lastWriteAtMicros, withinMicros });
    const reason = verdict.kind === 'violated' ? whatHinders(run) : null;
    return reason === null ? verdict : { kind: 'doesNotApply', reason };
  }
  const sampled = replicas
    .samplesFrom(Math.min(dueAtMicros, nowMicros), eventCount)
    .map((sample) => ({
      ...sample,
      replicas: sample.replicas.filter(({ replica }) => compared.has(replica)),
    }));
  const judge = (samples: typeof sampled): Verdict =>
    judgeConvergence({
      describeDifference: (first, second) => fieldDifference(run, first, second),
      healedAtMicros,
      lastWriteAtMicros,
      withinMicros,
      samples: [...samples, { atMicros: nowMicros, replicas: samples.at(-1)?.replicas ?? [] }],
    });
  const verdict = judge(sampled);
  if (verdict.kind === 'holds') {
    const equal = sampled.at(-1)?.replicas.length ?? 0;
    return equal < 2
      ? TOO_FEW
      : converged(
          equal,
          `${equal} replicas equal at the deadline, ${describeMicros(dueAtMicros)}, and since`,
        );
  }
  if (verdict.kind !== 'violated') return verdict;
  const reason = whatHinders(run);
  if (reason !== null) return { kind: 'doesNotApply', reason };
  // Only a violation justifies the cost of finding the differing keys.
  const stores = storesIn(run, compared);
  return judge(
    sampled.map((sample) => ({
      ...sample,
      replicas: sample.replicas.map(({ replica, store }) => ({
        replica,
        store: stores.get(store[STATE_HASH_KEY] ?? '') ?? store,
      })),
    })),
  );
};
