import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { HistoryOperation } from '../history.ts';
import { badPatternOf } from '../testing/bad-pattern.ts';
import { get, put } from '../testing/histories.ts';
import { buildCausalGraph, type CausalGraph, causesOf, closeOrder, INITIAL } from './causality.ts';

interface Step {
  readonly client: number;
  readonly key: 'x' | 'y';
  readonly does: 'read' | 'write' | 'write unheard' | 'write unheard and end';
  /**
   * The write that a read returns, counted back from the latest. If there are fewer, it returns
   * nothing.
   */
  readonly age: number;
}

/** Some clients continue after a timeout; others are replaced by a new client. */
const histories = fc
  .array(
    fc.record<Step>({
      client: fc.integer({ min: 0, max: 3 }),
      key: fc.constantFrom('x', 'y'),
      does: fc.constantFrom('read', 'read', 'write', 'write unheard', 'write unheard and end'),
      age: fc.integer({ min: 0, max: 3 }),
    }),
    { minLength: 3, maxLength: 16 },
  )
  .map((steps): readonly HistoryOperation[] => {
    const ended = [0, 0, 0, 0];
    const written = { x: [] as number[], y: [] as number[] };
    return steps.map(({ client, key, does, age }, place) => {
      const name = `c${client}.${ended[client]}`;
      const from = place * 10;
      if (does === 'read')
        return get(name, key, written[key].at(-1 - age) ?? null, [from, from + 5]);
      written[key].push(place);
      if (does === 'write') return put(name, key, place, [from, from + 5]);
      if (does === 'write unheard and end') ended[client] = (ended[client] ?? 0) + 1;
      return put(name, key, place, [from, null], 'unknown');
    });
  });

type Relation = boolean[][];

const close = (order: Relation): void => {
  for (const [middle, after] of order.entries())
    for (const row of order)
      if (row[middle]) for (const [to, isAfter] of after.entries()) row[to] ||= isAfter;
};

const causalOrder = (graph: CausalGraph): Relation => {
  const order = graph.nodes.map(() => graph.nodes.map(() => false));
  for (const node of graph.nodes.keys())
    for (const cause of causesOf(graph, node)) (order[cause] as boolean[])[node] = true;
  close(order);
  return order;
};

test('the causal order is the closure of sessions and reads, even with timeouts', () => {
  fc.assert(
    fc.property(histories, (history) => {
      const graph = buildCausalGraph(history);
      const order = closeOrder(graph);
      const found = graph.nodes.map((_, a) => graph.nodes.map((_, b) => order?.isBefore(a, b)));
      expect(found).toEqual(causalOrder(graph));
    }),
    { numRuns: 300 },
  );
});

/** Each read is explained by some order, but no single order explains both of c2's reads. */
const causalWithoutMemory: readonly HistoryOperation[] = [
  put('c1', 'x', 1, [0, 5]),
  put('c2', 'x', 2, [10, 15]),
  get('c2', 'x', 1, [20, 25]),
  get('c2', 'x', 2, [30, 35]),
];

test('causal memory matches its definition, with one order HB per operation', () => {
  const seen = new Set<boolean>();
  fc.assert(
    fc.property(histories, (history) => {
      const isBroken = badPatternOf(history, 'causal-memory') !== null;
      seen.add(isBroken && badPatternOf(history, 'causal') === null);
      const graph = buildCausalGraph(history);
      const order = causalOrder(graph);
      expect(isBroken).toBe(graph.nodes.some((_, last) => isBrokenFor(graph, order, last)));
    }),
    { numRuns: 700, examples: [[causalWithoutMemory]] },
  );
  expect(seen.size).toBe(2);
});

/**
 * A literal implementation of definition 6 and table 3 of Bouajjani, Enea, Guerraoui and Hamza
 * (POPL 2017).
 */
const isBrokenFor = ({ nodes }: CausalGraph, causal: Relation, last: number): boolean => {
  const isPast = (node: number): boolean => node === last || causal[node]?.[last] === true;
  const before = causal.map((row, a) => row.map((is, b) => is && isPast(a) && isPast(b)));
  const reads = [...nodes.entries()].filter(
    ([read, { session, readsFrom }]) =>
      readsFrom !== null && session === nodes[last]?.session && isPast(read),
  );
  const known = (read: number): readonly number[] =>
    [...nodes.keys()].filter(
      (write) =>
        nodes[write]?.isWriter &&
        write !== nodes[read]?.readsFrom &&
        nodes[write].record.operation.key === nodes[read]?.record.operation.key &&
        before[write]?.[read],
    );
  for (let isNew = true; isNew; close(before)) {
    isNew = false;
    for (const [read, { readsFrom }] of reads)
      for (const write of readsFrom === null || readsFrom < 0 ? [] : known(read)) {
        isNew ||= before[write]?.[readsFrom ?? 0] === false;
        (before[write] as boolean[])[readsFrom ?? 0] = true;
      }
  }
  return (
    before.some((row, node) => row[node]) ||
    reads.some(([read, { readsFrom }]) => readsFrom === INITIAL && known(read).length > 0)
  );
};
