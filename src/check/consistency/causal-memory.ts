import { countBelow } from '../../sim/data/bisect.ts';
import { type CausalGraph, causesOf, findCycle, INITIAL } from './causality.ts';

/** A causal-memory violation in one client's view. */
export interface MemoryFinding {
  readonly pattern: 'WriteHBInitRead' | 'CyclicHB';
  /** The read that reveals the violation; null for a cycle. */
  readonly read: number | null;
  /** The write that the read should have seen; null for a cycle. */
  readonly newer: number | null;
  /** The nodes that prove the violation. */
  readonly because: readonly number[];
}

/** The successive writes that one client read from one key. */
interface Sightings {
  /** The writes read, in the order in which the client read them. */
  readonly sources: number[];
  /** For each write, the session position of its last read. */
  readonly last: number[];
  /**
   * For each write, the other writes that entered the client's past since it read the previous one.
   */
  readonly known: number[][];
  /** The position of the last read of the initial state; -1 if there is none. */
  nothingUntil: number;
}

/** The proof that a node precedes a position in the session. */
interface Reason {
  readonly node: number;
  /** The proof for the next node on the path; null if this node is in the session itself. */
  readonly next: Reason | null;
  /**
   * The read that orders this node before the next, and the proof that the node precedes that read.
   */
  readonly read: number | null;
  readonly known: Reason | null;
}

const NEVER = 0x7fff_ffff;
const NONE = -1;

/**
 * Finds a client whose past has no order in which each of its reads returns the last write to its
 * key: the patterns WriteHBInitRead and CyclicHB of Bouajjani, Enea, Guerraoui and Hamza (POPL
 * 2017).
 *
 * A session's order HB is the smallest extension of the causal order in which every write that
 * precedes a read of its key also precedes the write that was read. It is enough to track, for each
 * write, the earliest session position that it precedes. That number only decreases, so a session
 * takes about one step per operation in its past.
 */
export const findMemoryPattern = (graph: CausalGraph): MemoryFinding | null => {
  const size = graph.nodes.length;
  const places = new Int32Array(size);
  const blocks = new Int32Array(size);
  for (const session of graph.sessions) {
    if (session.every((node) => (graph.nodes[node]?.readsFrom ?? null) === null)) continue;
    const finding = judgeSession(graph, session, places.fill(NEVER), blocks.fill(NONE));
    if (finding !== null) return finding;
  }
  return null;
};

/**
 * @param session the session's nodes, in order
 * @param placeOf for each node, the earliest session position that it precedes; initially NEVER
 * @param blockOf for each write read, its index among those read from its key; initially NONE
 */
const judgeSession = (
  graph: CausalGraph,
  session: readonly number[],
  placeOf: Int32Array,
  blockOf: Int32Array,
): MemoryFinding | null => {
  const own = graph.nodes[session[0] ?? NONE]?.session;
  const sightings = new Map<string, Sightings>();
  for (const [place, node] of session.entries()) {
    const { readsFrom = null, record } = graph.nodes[node] ?? {};
    if (readsFrom === null || record === undefined) continue;
    const { key } = record.operation;
    const seen = sightings.get(key) ?? { sources: [], last: [], known: [], nothingUntil: NONE };
    sightings.set(key, seen);
    if (readsFrom === INITIAL) seen.nothingUntil = place;
    else if (seen.sources.at(-1) === readsFrom) seen.last[seen.last.length - 1] = place;
    else {
      const before = blockOf[readsFrom] as number; // a valid node index
      if (before !== NONE)
        return circle([session[seen.last[before] ?? 0], session[seen.last.at(-1) ?? 0], node]);
      blockOf[readsFrom] = seen.sources.length;
      seen.sources.push(readsFrom);
      seen.last.push(place);
      seen.known.push([]);
    }
  }

  const reasons = new Array<Reason | undefined>(graph.nodes.length);
  const open: number[] = [];
  const found: MemoryFinding[] = [];
  /** Orders a node before a position in the session. */
  const put = (place: number, reason: Reason): void => {
    const { node } = reason;
    if ((placeOf[node] as number) <= place) return;
    placeOf[node] = place;
    reasons[node] = reason;
    open.push(node);
    if (graph.nodes[node]?.session === own && (graph.nodes[node]?.position ?? 0) > place)
      found.push(circle(nodesOf([reason])));
  };
  const follow = (node: number): void => {
    const place = placeOf[node] as number; // a valid node index
    const reason = reasons[node] as Reason; // set when the node was ordered
    for (const cause of causesOf(graph, node))
      put(place, { node: cause, next: reason, read: null, known: null });
    const { isWriter, record } = graph.nodes[node] ?? {};
    const seen = isWriter ? sightings.get(record?.operation.key ?? '') : undefined;
    if (seen === undefined) return;
    // A compare-and-swap does not precede its own read.
    const isFinder = (last: number | undefined): boolean => session[last ?? NONE] === node;
    if (place <= seen.nothingUntil && !isFinder(seen.nothingUntil)) {
      const read = session[seen.nothingUntil] as number; // a valid position
      const because = [read, ...nodesOf([reason])];
      found.push({ pattern: 'WriteHBInitRead', read, newer: node, because });
      return;
    }
    const readOf = (block: number): number => session[seen.last[block] as number] as number; // in range
    /** Orders a write before the one that the client read despite already knowing of it. */
    const putBefore = (earlier: number, block: number): void => {
      const source = seen.sources[block] as number; // in range
      const next = reasons[source];
      if (next === undefined) return;
      const known = reasons[earlier] ?? null;
      put(placeOf[source] as number, { node: earlier, next, read: readOf(block), known });
    };
    let block = countBelow(seen.last, place);
    if (isFinder(seen.last[block])) block += 1;
    const mine = blockOf[node] as number; // a valid node index
    if (mine !== NONE) {
      if (block < mine) {
        found.push(circle([readOf(block), readOf(mine), ...nodesOf([reason])]));
        return;
      }
      if (mine > 0) putBefore(seen.sources[mine - 1] as number, mine);
      for (const earlier of seen.known[mine] ?? []) putBefore(earlier, mine);
    } else if (block < seen.last.length) {
      seen.known[block]?.push(node);
      putBefore(node, block);
    }
  };
  for (const [place, node] of session.entries()) {
    put(place, { node, next: null, read: null, known: null });
    for (let next = open.pop(); next !== undefined; next = open.pop()) {
      follow(next);
      const [finding] = found;
      if (finding !== undefined) return finding;
    }
  }

  const before = new Map<number, readonly number[]>();
  for (const { sources, known } of sightings.values())
    for (const [block, source] of sources.entries()) {
      const previous = sources[block - 1];
      before.set(source, [...(known[block] ?? []), ...(previous === undefined ? [] : [previous])]);
    }
  const cycle = findCycle(graph, before);
  if (cycle === null) return null;
  const reads = cycle.flatMap((node) => {
    const seen = sightings.get(graph.nodes[node]?.record.operation.key ?? '');
    return session[seen?.last[blockOf[node] as number] ?? NONE] ?? [];
  });
  return circle([...reads, ...nodesOf(cycle.flatMap((node) => reasons[node] ?? []))]);
};

const circle = (because: readonly (number | undefined)[]): MemoryFinding => ({
  pattern: 'CyclicHB',
  read: null,
  newer: null,
  because: because.filter((node) => node !== undefined),
});

/** Returns all nodes that these proofs depend on. */
const nodesOf = (reasons: readonly Reason[]): readonly number[] => {
  const seen = new Set<Reason>();
  const open: (Reason | null)[] = [...reasons];
  while (open.length > 0) {
    const reason = open.pop() ?? null;
    if (reason === null || seen.has(reason)) continue;
    seen.add(reason);
    open.push(reason.next, reason.known);
  }
  return [
    ...new Set([...seen].flatMap(({ node, read }) => (read === null ? [node] : [node, read]))),
  ];
};
