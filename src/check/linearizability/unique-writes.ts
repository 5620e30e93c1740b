import { countBelow } from '../../sim/data/bisect.ts';
import type { HistoryOperation } from '../history.ts';
import { numbering } from './compiled-model.ts';
import type { SearchedOperation } from './linear-search.ts';

/** The result for a register with unique writes. Indices refer to its operations. */
export type UniqueJudgement =
  | { readonly kind: 'ordered'; readonly order: readonly number[] }
  | {
      readonly kind: 'violated';
      /** The operations that contradict each other; at most four. */
      readonly operations: readonly number[];
      /** The time of the response that made the history non-linearizable. */
      readonly brokenAtMicros: number;
    };

const NONE = -1;

/**
 * Checks linearizability of a put/get register whose written values are unique and differ from the
 * initial value: Gibbons and Korach, _Testing Shared Memories_ (SIAM J. Comput. 1997), section 4.
 *
 * A write and the reads of its value form a cluster, which must be contiguous in a linearization.
 * Cluster A cannot precede B if an operation of B completed before one of A was invoked. Two
 * clusters conflict if this holds both ways. Without conflicts, sorting clusters by the earlier of
 * their first response and last invocation gives a linearization. Responses are processed in time
 * order, which finds the earliest violation in O(n log n).
 *
 * @param operations one key's operations
 * @param initial the key's initial value; null for empty
 * @param register the result of `registerOf`, if already computed
 * @returns null if the algorithm does not apply
 */
export const judgeUniqueWrites = (
  operations: readonly SearchedOperation[],
  initial: string | null,
  register: Register | null = registerOf(operations),
): UniqueJudgement | null => {
  if (register === null) return null;
  const { numberOf, values, clusterOf, writerOf, events, startOf } = register;
  const initialCluster = numberOf(initial);
  if (writerOf[initialCluster] !== undefined) return null;
  const start = (index: number): number => startOf[index] as number; // in range

  const firstAnswer = new Int32Array(values.length).fill(NONE);
  const lastAsked = new Int32Array(values.length).fill(NONE);
  const firstAnswered = new Int32Array(values.length).fill(NONE);
  const lastAskedBy = new Int32Array(values.length).fill(NONE);
  const failed = new Set<number>();
  /**
   * The clusters in order of first response, the ranks of those responses, and their last
   * invocations.
   */
  const clusters: number[] = [];
  const firstAnswers: number[] = [];
  const placeOf = new Int32Array(values.length).fill(NONE);
  const asked = new RangeMaximum(values.length);

  const violated = (indices: readonly number[], by: number): UniqueJudgement => ({
    kind: 'violated',
    operations: [...new Set(indices)],
    brokenAtMicros: operations[by]?.completedAtMicros ?? 0,
  });

  for (let rank = 0; rank < events.length; rank += 1) {
    const event = events[rank] as number; // in range
    if (event >= 0) continue;
    const index = ~event;
    const cluster = clusterOf[index] as number; // in range
    if (cluster < 0) {
      if (firstAnswer[~cluster] !== NONE)
        return violated([index, firstAnswered[~cluster] as number], index);
      failed.add(~cluster);
      continue;
    }
    const from = start(index);
    if (cluster === initialCluster) {
      if (from <= (lastAsked[cluster] as number)) continue;
      lastAsked[cluster] = from;
      const other = clusters[0];
      if (other !== undefined && (firstAnswers[0] as number) < from)
        return violated([firstAnswered[other] as number, index], index);
      continue;
    }
    const writer = writerOf[cluster];
    if (writer === undefined || start(writer) > rank) return violated([index], index);
    if (failed.has(cluster)) return violated([writer, index], index);

    if (firstAnswer[cluster] === NONE) {
      firstAnswer[cluster] = rank;
      firstAnswered[cluster] = index;
      const isWriterLater = start(writer) > from;
      lastAsked[cluster] = Math.max(start(writer), from);
      lastAskedBy[cluster] = isWriterLater ? writer : index;
      placeOf[cluster] = clusters.length;
      clusters.push(cluster);
      firstAnswers.push(rank);
      asked.set(placeOf[cluster] as number, lastAsked[cluster] as number);
      continue;
    }
    const before = lastAsked[cluster] as number;
    if (from <= before) continue;
    lastAsked[cluster] = from;
    lastAskedBy[cluster] = index;
    asked.set(placeOf[cluster] as number, NONE);
    const contradicting = asked.firstAbove(
      countBelow(firstAnswers, before),
      countBelow(firstAnswers, from),
      firstAnswer[cluster] as number,
    );
    asked.set(placeOf[cluster] as number, from);
    const other = clusters[contradicting];
    if (other !== undefined)
      return violated(
        [
          firstAnswered[cluster] as number,
          index,
          firstAnswered[other] as number,
          lastAskedBy[other] as number,
        ],
        index,
      );
  }
  const rankOf = (cluster: number): number =>
    Math.min(firstAnswer[cluster] as number, lastAsked[cluster] as number);
  return { kind: 'ordered', order: orderOf(register, initialCluster, clusters, rankOf) };
};

/** A numeric encoding of the operations on a register with unique writes. */
export interface Register extends Ranking {
  /** Returns a value's number, which also identifies the cluster of its write and reads. */
  readonly numberOf: (value: string | null) => number;
  readonly values: readonly (string | null)[];
  /** The cluster of each operation; its bitwise complement for a failed write. */
  readonly clusterOf: Int32Array;
  /** The write of each cluster that has one. */
  readonly writerOf: readonly (number | undefined)[];
}

/**
 * Encodes the operations in one pass. Returns null if they are not those of such a register, or if
 * their events cannot be totally ordered.
 */
export const registerOf = (operations: readonly SearchedOperation[]): Register | null => {
  const { numberOf, values } = numbering<string | null>();
  const clusterOf = new Int32Array(operations.length);
  const writerOf: (number | undefined)[] = [];
  const starts: number[] = [];
  const ends: number[] = [];
  const key = operations[0]?.operation.key;
  for (const record of operations) {
    const { operation, outcome, result, latestEffectMicros } = record;
    const isOther = operation.key !== key || latestEffectMicros !== undefined;
    if (isOther || result?.kind === 'list') return null;
    const index = starts.length;
    if (operation.kind === 'put') {
      const cluster = numberOf(operation.value);
      if (writerOf[cluster] !== undefined) return null;
      writerOf[cluster] = index;
      clusterOf[index] = outcome === 'fail' ? ~cluster : cluster;
    } else if (operation.kind !== 'get') return null;
    else if (outcome === 'ok') {
      if (result?.kind !== 'value') return null;
      clusterOf[index] = numberOf(result.value);
    }
    const matters = operation.kind === 'put' || outcome === 'ok';
    starts.push(matters ? record.invokedAtMicros : NEVER);
    ends.push(matters && outcome !== 'unknown' ? (record.completedAtMicros ?? NEVER) : NEVER);
  }
  const ranking = rankEvents(operations, starts, ends);
  return ranking && { numberOf, values, clusterOf, writerOf, ...ranking };
};

/** The time of an event that did not happen or does not matter. */
const NEVER = Number.NaN;

interface Ranking {
  /**
   * The events in time order: an invocation is the operation's index, a response its complement.
   */
  readonly events: Int32Array;
  /** The position of each operation's invocation in `events`. */
  readonly startOf: Int32Array;
}

/**
 * Totally orders invocations and responses so that simultaneous operations are concurrent, except
 * those of one client. Returns null if no order can express that.
 */
const rankEvents = (
  operations: readonly HistoryOperation[],
  starts: readonly number[],
  ends: readonly number[],
): Ranking | null => {
  const times = new Float64Array(starts.length + ends.length);
  times.set(starts);
  times.set(ends, starts.length);
  times.sort(); // NaN sorts last
  const events = new Int32Array(countBelow(times, Number.POSITIVE_INFINITY));
  const startOf = new Int32Array(starts.length).fill(NONE);
  /** For the instant that starts at each position, the number of events placed so far. */
  const placed = new Int32Array(events.length);
  const put = (event: number, micros: number): number => {
    const first = countBelow(times, micros);
    const place = first + (placed[first] as number); // in range
    placed[first] = place + 1 - first;
    events[place] = event;
    return place;
  };
  starts.forEach((micros, index) => {
    if (!Number.isNaN(micros)) startOf[index] = put(index, micros);
  });
  ends.forEach((micros, index) => {
    if (!Number.isNaN(micros)) put(~index, micros);
  });
  const clientOf = (index: number): string | undefined => operations[index]?.client;
  for (let rank = 1; rank < events.length; rank += 1) {
    const micros = times[rank] as number; // in range
    const isFirstAnswer = (events[rank - 1] as number) >= 0 && (events[rank] as number) < 0;
    if (!isFirstAnswer || times[rank - 1] !== micros) continue;
    const first = countBelow(times, micros);
    const begun = events.slice(first, rank);
    const ended = events.slice(rank, first + (placed[first] as number));
    const pairs = [...begun].flatMap((later) =>
      [...ended]
        .filter((answer) => clientOf(~answer) === clientOf(later) && ~answer !== later)
        .map((answer) => [answer, later] as const),
    );
    const [pair, another] = pairs;
    if (pair === undefined) continue;
    if (another !== undefined || starts[~pair[0]] === micros) return null;
    const [answer, later] = pair;
    events.set([...begun.filter((each) => each !== later), answer, later], first);
    events.set(
      ended.filter((each) => each !== answer),
      rank + 1,
    );
    for (let place = first; place <= rank; place += 1)
      if (place !== rank - 1) startOf[events[place] as number] = place;
  }
  return { events, startOf };
};

/** Concatenates the clusters, each as its write followed by its reads in invocation order. */
const orderOf = (
  { values, clusterOf, writerOf, events }: Register,
  initialCluster: number,
  clusters: readonly number[],
  rankOf: (cluster: number) => number,
): readonly number[] => {
  const firstRead = new Int32Array(values.length).fill(NONE);
  const nextRead = new Int32Array(clusterOf.length);
  for (let rank = events.length - 1; rank >= 0; rank -= 1) {
    const index = events[rank] as number; // in range
    const cluster = clusterOf[index] ?? NONE; // undefined for a response
    if (cluster < 0 || writerOf[cluster] === index) continue;
    nextRead[index] = firstRead[cluster] as number; // every value has an entry
    firstRead[cluster] = index;
  }
  const sorted = new Int32Array(1 + events.length).fill(NONE);
  sorted[0] = initialCluster;
  for (const cluster of clusters) sorted[1 + rankOf(cluster)] = cluster;
  const order: number[] = [];
  for (const cluster of sorted) {
    if (cluster === NONE) continue;
    const writer = writerOf[cluster];
    if (writer !== undefined) order.push(writer);
    for (let read = firstRead[cluster] as number; read !== NONE; read = nextRead[read] as number)
      order.push(read);
  }
  return order;
};

/** A segment tree for range-maximum queries. */
class RangeMaximum {
  readonly #leaves: number;
  readonly #greatest: Int32Array;

  constructor(size: number) {
    let leaves = 1;
    while (leaves < size) leaves *= 2;
    this.#leaves = leaves;
    this.#greatest = new Int32Array(2 * leaves).fill(NONE);
  }

  set(place: number, value: number): void {
    const greatest = this.#greatest;
    let node = this.#leaves + place;
    greatest[node] = value;
    for (node >>= 1; node >= 1; node >>= 1) {
      const left = greatest[2 * node] as number; // a node within the tree
      const right = greatest[2 * node + 1] as number;
      const greater = Math.max(left, right);
      if (greatest[node] === greater) break;
      greatest[node] = greater;
    }
  }

  /** Returns the first index in [from, to) whose number exceeds a bound, or NONE. */
  firstAbove(from: number, to: number, bound: number): number {
    const find = (node: number, low: number, high: number): number => {
      if (high <= from || low >= to || (this.#greatest[node] as number) <= bound) return NONE;
      if (high - low === 1) return low;
      const middle = (low + high) >>> 1;
      const left = find(2 * node, low, middle);
      return left === NONE ? find(2 * node + 1, middle, high) : left;
    };
    return find(1, 0, this.#leaves);
  }
}
