import { describeValue } from '../describe.ts';
import type { ReplicaState } from '../durability/lost-writes.ts';
import type { HistoryOperation } from '../history.ts';
import { type CriterionVerdict, HOLDS } from '../verdict.ts';

/** The replicas' states at one time. */
export interface ReplicaSample {
  readonly atMicros: number;
  /** The replicas that were up. */
  readonly replicas: readonly ReplicaState[];
}

export interface ConvergenceInput {
  /** When the last fault ended; null while one is still active. */
  readonly healedAtMicros: number | null;
  /** When the last write completed or was abandoned; null if there was no write. */
  readonly lastWriteAtMicros: number | null;
  /** The time allowed for convergence after both of these. */
  readonly withinMicros: number;
  /** In time order. The last sample is the current state. */
  readonly samples: readonly ReplicaSample[];
  /** Lets the verdict name the operations that wrote the differing values. */
  readonly history?: readonly HistoryOperation[];
  /** Describes how two replicas differ, if their stores cannot show it. */
  readonly describeDifference?: (first: ReplicaState, second: ReplicaState) => string | null;
}

/** The pseudo-key that holds a hash of a replica's whole state. */
export const STATE_HASH_KEY = 'its state';

/** Groups replicas with equal stores, largest group first. A single group means that all agree. */
export const groupByState = (
  replicas: readonly ReplicaState[],
): readonly (readonly ReplicaState[])[] => {
  const groups = new Map<string, ReplicaState[]>();
  for (const state of replicas) {
    const entries = Object.entries(state.store).sort(([a], [b]) => (a < b ? -1 : 1));
    const name = JSON.stringify(entries);
    const group = groups.get(name);
    if (group === undefined) groups.set(name, [state]);
    else group.push(state);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length);
};

/**
 * Checks eventual convergence (Vogels 2009; Terry et al. 1995): once faults and writes have
 * stopped, the replicas must agree within a deadline and stay in agreement.
 *
 * It is violated if a sample after the deadline shows different states. Before the deadline it does
 * not apply.
 */
export const judgeConvergence = (input: ConvergenceInput): CriterionVerdict => {
  const { healedAtMicros, lastWriteAtMicros, withinMicros, samples } = input;
  const now = samples.at(-1);
  if (now === undefined) return { kind: 'doesNotApply', reason: 'no replica states are available' };
  if (samples.every(({ replicas }) => replicas.length === 0))
    return { kind: 'doesNotApply', reason: 'the servers do not replicate data' };
  if (healedAtMicros === null) return { kind: 'doesNotApply', reason: 'a fault is still active' };
  const quietAtMicros = Math.max(healedAtMicros, lastWriteAtMicros ?? healedAtMicros);
  const dueAtMicros = quietAtMicros + withinMicros;
  const last = describeQuietMoment(input);
  if (now.atMicros < dueAtMicros)
    return {
      kind: 'doesNotApply',
      reason: `${inSeconds(now.atMicros - quietAtMicros)} has passed since ${last}; replicas have ${inSeconds(withinMicros)} to agree`,
    };
  const broken = samples.find(
    ({ atMicros, replicas }) => atMicros >= dueAtMicros && groupByState(replicas).length > 1,
  );
  if (broken === undefined) return HOLDS;
  const [first, second] = groupByState(broken.replicas).map((group) => group[0]);
  if (first === undefined || second === undefined) return HOLDS;
  const key = differingKey(first, second);
  const values = [valueAt(first, key), valueAt(second, key)];
  const [one, other] = values.map((value) => describeValue(value ?? null));
  const holds = key === '' || key === STATE_HASH_KEY ? '' : `${key} = `;
  const difference =
    key === STATE_HASH_KEY
      ? `${first.replica} and ${second.replica} have different states`
      : `${first.replica} holds ${holds}${one} and ${second.replica} holds ${holds}${other}`;
  return {
    kind: 'violated',
    operations: writersOf(input.history ?? [], key, values),
    tried: [],
    at: [first, second].map(({ replica: node }) =>
      key === STATE_HASH_KEY ? { node } : { node, place: { kind: 'key', key } },
    ),
    sentence: `${input.describeDifference?.(first, second) ?? difference}, ${inSeconds(broken.atMicros - quietAtMicros)} after ${last}`,
    firstBrokenAtMicros: broken.atMicros,
  };
};

/** Names the moment from which the deadline counts. */
export const describeQuietMoment = ({
  healedAtMicros,
  lastWriteAtMicros,
}: Pick<ConvergenceInput, 'healedAtMicros' | 'lastWriteAtMicros'>): string => {
  if (lastWriteAtMicros !== null && lastWriteAtMicros >= (healedAtMicros ?? 0))
    return 'the last write';
  return healedAtMicros === 0 ? 'the start' : 'the last repair';
};

const inSeconds = (micros: number): string => `${Math.round(micros / 1000) / 1000} s`;

const valueAt = ({ store }: ReplicaState, key: string): string | null =>
  Object.hasOwn(store, key) ? (store[key] ?? null) : null;

const differingKey = (a: ReplicaState, b: ReplicaState): string => {
  const keys = [...new Set([...Object.keys(a.store), ...Object.keys(b.store)])].sort();
  const differing = keys.filter((key) => valueAt(a, key) !== valueAt(b, key));
  return differing.find((key) => key !== STATE_HASH_KEY) ?? STATE_HASH_KEY;
};

const writersOf = (
  history: readonly HistoryOperation[],
  key: string,
  values: readonly (string | null)[],
): readonly string[] =>
  history
    .filter(({ operation }) => operation.key === key && 'value' in operation)
    .filter(({ operation }) => 'value' in operation && values.includes(operation.value))
    .map((record) => record.id);
