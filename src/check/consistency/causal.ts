import {
  describeAcknowledgement,
  describeOperation,
  describeSessions,
  thinAirClause,
} from '../describe.ts';
import { byKey, type HistoryOperation, inInvocationOrder } from '../history.ts';
import { firstViolationTime, relax, responseTimes, smallestUnexplained } from '../minimal.ts';
import { type CriterionVerdict, holdsExcept } from '../verdict.ts';
import { findMemoryPattern } from './causal-memory.ts';
import {
  addEdge,
  buildCausalGraph,
  type CausalGraph,
  closeOrder,
  findCycle,
  INITIAL,
  keysWithSiblings,
  lastWritesBefore,
  type Order,
  shortestPath,
  splitSiblingReads,
  THIN_AIR,
} from './causality.ts';
import { sessionEdges } from './session-edges.ts';

/**
 * Three variants of causal consistency: plain (CC), and the stronger causal convergence (CCv: all
 * clients agree on the order of conflicting writes) and causal memory (CM: a client never revises
 * an order that it has observed).
 */
export type CausalCriterion = 'causal' | 'causal-convergence' | 'causal-memory';

/** The bad patterns of Bouajjani, Enea, Guerraoui and Hamza (POPL 2017), tables 2 and 3. */
export type BadPattern =
  | 'CyclicCO'
  | 'WriteCOInitRead'
  | 'ThinAirRead'
  | 'WriteCORead'
  | 'CyclicCF'
  | 'WriteHBInitRead'
  | 'CyclicHB';

interface Finding {
  readonly pattern: BadPattern;
  /** The read that reveals the violation; null for a cycle. */
  readonly read: number | null;
  /** The write that the read should have seen; null if there is none. */
  readonly newer: number | null;
  /** The nodes that prove the violation, if already known. */
  readonly because?: readonly number[];
}

/**
 * Checks a whole history, across all keys, for causal consistency by looking for bad patterns.
 *
 * CC forbids CyclicCO, ThinAirRead, WriteCOInitRead and WriteCORead. CCv also forbids CyclicCF; CM
 * instead also forbids WriteHBInitRead and CyclicHB. The check covers put, get and cas, provided
 * that no value is written to a key twice. CC explains each response separately, so a read of
 * siblings counts as one read per sibling. CCv and CM assume one value per key and skip such keys,
 * but are still violated if CC is.
 */
export const judgeCausal = (
  told: readonly HistoryOperation[],
  criterion: CausalCriterion,
): CriterionVerdict => {
  const verdict = judgeBy(told, criterion);
  if (criterion === 'causal' || verdict.kind !== 'holds' || keysWithSiblings(told).size === 0)
    return verdict;
  const plain = judgeBy(told, 'causal');
  return plain.kind === 'violated' ? plain : verdict;
};

const judgeBy = (
  told: readonly HistoryOperation[],
  criterion: CausalCriterion,
): CriterionVerdict => {
  const records = criterion === 'causal' ? splitSiblingReads(told) : told;
  const opaque = new Map([
    ...buildCausalGraph(records).opaque,
    ...(criterion === 'causal' ? [] : keysWithSiblings(records)),
  ]);
  const silent = [...opaque].map(([key, reason]) => ({ key, reason }));
  const history = records.filter(({ operation }) => !opaque.has(operation.key));
  let core = findCore(inInvocationOrder(history), criterion);
  if (core === null) return holdsExcept(silent, byKey(records).size);

  const isBroken = (relaxed: readonly HistoryOperation[]): boolean =>
    findBadPattern(buildCausalGraph(relaxed), criterion) !== null;
  // The pattern found is not necessarily the earliest, so look for earlier ones.
  let brokenAtMicros = Number.POSITIVE_INFINITY;
  for (let earlier: typeof core | null = core; earlier !== null; ) {
    core = earlier;
    brokenAtMicros = firstViolationTime(responseTimes(core), (micros) =>
      isBroken(answered(earlier ?? [], (at) => at <= micros)),
    );
    earlier = findCore(
      answered(history, (at) => at < brokenAtMicros),
      criterion,
    );
  }
  // Drop failed operations outside the pattern: they never took effect, whenever they completed.
  const kept = new Set(core.map(({ id }) => id));
  const broken = answered(
    history.filter(({ id, outcome }) => outcome !== 'fail' || kept.has(id)),
    (at) => at <= brokenAtMicros,
  );
  const held = smallestUnexplained(
    answered(core, (at) => at <= brokenAtMicros),
    isBroken,
  );
  const set = new Set(held);
  const least = buildCausalGraph(relax(broken, (record) => set.has(record)));
  const finding = findBadPattern(least, criterion);
  if (finding === null)
    throw new Error('the minimal counterexample no longer violates the criterion');
  return {
    kind: 'violated',
    operations: [...new Set(held.map((record) => record.id))],
    tried: sessionEdges(held),
    sentence: explain(least, finding, held, broken),
    firstBrokenAtMicros: brokenAtMicros,
  };
};

/** Returns the history with only the responses whose times satisfy `isHeard`. */
const answered = (
  history: readonly HistoryOperation[],
  isHeard: (micros: number) => boolean,
): readonly HistoryOperation[] =>
  relax(
    inInvocationOrder(history),
    ({ completedAtMicros, outcome }) =>
      outcome === 'unknown' || completedAtMicros === null || isHeard(completedAtMicros),
  );

/**
 * Returns the operations of a bad pattern and the writes that they read, or null if there is none.
 */
const findCore = (
  history: readonly HistoryOperation[],
  criterion: CausalCriterion,
): readonly HistoryOperation[] | null => {
  const graph = buildCausalGraph(history);
  const finding = findBadPattern(graph, criterion);
  if (finding === null) return null;
  const kept = new Set<HistoryOperation>();
  for (const member of membersOf(graph, finding)) {
    let node = graph.nodes[member];
    // A compare-and-swap also read another operation's write.
    while (node !== undefined && !kept.has(node.record)) {
      kept.add(node.record);
      node = graph.nodes[node.readsFrom ?? -1];
    }
  }
  // The value is out of thin air only because these writes are known to have failed.
  const reader = finding.pattern === 'ThinAirRead' ? graph.nodes[finding.read ?? -1]?.record : null;
  const core = history.filter(
    (record) => kept.has(record) || (reader != null && wouldExplain(record, reader)),
  );
  return findBadPattern(buildCausalGraph(core), criterion) === null ? history : core;
};

/** Whether a failed write would have produced the value that another operation observed. */
const wouldExplain = (
  { operation, outcome }: HistoryOperation,
  { operation: reading, result }: HistoryOperation,
): boolean => {
  if (outcome !== 'fail' || operation.key !== reading.key) return false;
  if (operation.kind !== 'put' && operation.kind !== 'cas') return false;
  const read = result?.kind === 'value' ? result.value : null;
  return operation.value === (reading.kind === 'cas' ? reading.expected : read);
};

const membersOf = (
  graph: CausalGraph,
  { because = [], pattern, read, newer }: Finding,
): readonly number[] => {
  const path = (from: number | null, to: number | null): readonly number[] =>
    from === null || to === null ? [] : (shortestPath(graph, from, to) ?? []);
  const source = graph.nodes[read ?? -1]?.readsFrom ?? null;
  switch (pattern) {
    case 'ThinAirRead':
      return read === null ? [] : [read];
    case 'WriteCOInitRead':
      return path(newer, read);
    case 'WriteCORead':
      return [...path(source, newer), ...path(newer, read)];
    case 'CyclicCO':
      return findCycle(graph) ?? [];
    case 'CyclicCF': {
      const order = closeOrder(graph);
      if (order === null) return [];
      const cycle = findCycle(graph, conflictsOf(graph, order)) ?? [];
      const reads = cycle.flatMap((write, place) => {
        const after = cycle[(place + 1) % cycle.length];
        const shows = graph.nodes.findIndex(
          ({ readsFrom }, node) => readsFrom === after && order.isBefore(write, node),
        );
        return shows < 0 ? [] : path(write, shows);
      });
      return [...cycle, ...reads];
    }
    case 'WriteHBInitRead':
    case 'CyclicHB':
      return because;
  }
};

/** Returns the first bad pattern in a history's causal graph, or null. */
export const findBadPattern = (graph: CausalGraph, criterion: CausalCriterion): Finding | null => {
  const thin = graph.nodes.findIndex((node) => node.readsFrom === THIN_AIR);
  if (thin >= 0) return { pattern: 'ThinAirRead', read: thin, newer: null };
  const order = closeOrder(graph);
  if (order === null) return { pattern: 'CyclicCO', read: null, newer: null };
  const plain = findStaleRead(graph, order);
  if (plain !== null || criterion === 'causal') return plain;
  return criterion === 'causal-convergence'
    ? findConflictCycle(graph, order)
    : findMemoryPattern(graph);
};

/**
 * Returns each session's last write to the key that causally precedes a read, other than its
 * source.
 */
const otherWritesBefore = (
  graph: CausalGraph,
  order: Order,
  read: number,
  source: number,
): readonly number[] => {
  const key = graph.nodes[read]?.record.operation.key ?? '';
  return lastWritesBefore(graph, order, key, read, [read, source]);
};

const findStaleRead = (graph: CausalGraph, order: Order): Finding | null => {
  for (const [read, { readsFrom }] of graph.nodes.entries()) {
    if (readsFrom === null) continue;
    for (const write of otherWritesBefore(graph, order, read, readsFrom)) {
      if (readsFrom === INITIAL) return { pattern: 'WriteCOInitRead', read, newer: write };
      if (order.isBefore(readsFrom, write)) return { pattern: 'WriteCORead', read, newer: write };
    }
  }
  return null;
};

/** Maps each write that was read to the other writes of its key that precede one of its readers. */
const conflictsOf = (graph: CausalGraph, order: Order): ReadonlyMap<number, readonly number[]> => {
  const conflicts = new Map<number, Set<number>>();
  for (const [read, { readsFrom }] of graph.nodes.entries()) {
    if (readsFrom === null || readsFrom < 0) continue;
    for (const write of otherWritesBefore(graph, order, read, readsFrom))
      addEdge(conflicts, write, readsFrom);
  }
  return new Map([...conflicts].map(([write, earlier]) => [write, [...earlier]]));
};

const findConflictCycle = (graph: CausalGraph, order: Order): Finding | null =>
  findCycle(graph, conflictsOf(graph, order)) === null
    ? null
    : { pattern: 'CyclicCF', read: null, newer: null };

const explain = (
  graph: CausalGraph,
  { pattern, read, newer }: Finding,
  held: readonly HistoryOperation[],
  history: readonly HistoryOperation[],
): string => {
  const reader = read === null ? undefined : graph.nodes[read]?.record;
  // The graph may hold a relaxed copy of the write, which has lost its acknowledgement.
  const write = history.find(({ id }) => id === graph.nodes[newer ?? -1]?.record.id);
  const seen = reader === undefined ? '' : describeOperation(reader);
  switch (pattern) {
    case 'ThinAirRead': {
      const failed = held.find(({ outcome }) => outcome === 'fail');
      if (failed !== undefined) return `${seen}, but ${describeAcknowledgement(failed)}`;
      return `${seen}${reader === undefined ? '' : thinAirClause(reader)}`;
    }
    case 'WriteCOInitRead':
    case 'WriteCORead':
      return `${seen} although it depends on an operation that came after ${write === undefined ? 'a newer write' : describeOperation(write)}`;
    case 'WriteHBInitRead':
      return `${seen} although it had already observed a state that must follow ${write === undefined ? 'a write' : describeOperation(write)}`;
    case 'CyclicCO':
      return `these operations form a causal cycle: ${describeSessions(held)}`;
    case 'CyclicCF':
      return `no single order of the writes to a key explains all reads: ${describeSessions(held)}`;
    case 'CyclicHB':
      return `one client saw writes in an order that contradicts itself: ${describeSessions(held)}`;
  }
};
