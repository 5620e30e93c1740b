import { inKeyOrder, type NodeId } from '../../kit/internal.ts';

/** A directed edge of the graph, from `key` to `value`. */
export interface Edge {
  readonly key: string;
  readonly value: string;
}

/** An edge or a cart action, numbered by the server that accepted it. Inputs are never deleted. */
export interface Input extends Edge {
  readonly kind: 'edge' | 'insert' | 'remove';
  readonly client: NodeId;
  readonly origin: NodeId;
  readonly sequence: number;
}

/** The vertex from which live objects are reachable. */
export const ROOT = 'root';

/** The replies to `detect` and `collect`. */
export const ANSWERS = {
  deadlocked: 'deadlocked',
  unknown: 'no cycle yet',
  live: 'live',
  garbage: 'garbage',
} as const;

/** Returns the edges among some inputs. */
export const edgesOf = (inputs: Iterable<Input>): readonly Input[] =>
  [...inputs].filter(({ kind }) => kind === 'edge');

const hasPath = (edges: readonly Edge[], from: string, to: string): boolean => {
  const successors = new Map<string, Set<string>>();
  for (const { key, value } of edges)
    successors.set(key, (successors.get(key) ?? new Set<string>()).add(value));
  const reached = new Set(successors.get(from));
  for (const vertex of reached) for (const next of successors.get(vertex) ?? []) reached.add(next);
  return reached.has(to);
};

/** Whether a vertex lies on a cycle. This is monotone: more edges cannot make it false. */
export const isDeadlocked = (edges: readonly Edge[], vertex: string): boolean =>
  hasPath(edges, vertex, vertex);

/** Whether a vertex is unreachable from the root. This is not monotone: one more edge can make it false. */
export const isGarbage = (edges: readonly Edge[], vertex: string): boolean =>
  vertex !== ROOT && !hasPath(edges, ROOT, vertex);

/** Returns the actions on one client's cart. */
export const actionsOf = (
  inputs: Iterable<Input>,
  { client, key }: Pick<Input, 'client' | 'key'>,
): readonly Input[] =>
  [...inputs].filter(
    (input) => input.kind !== 'edge' && input.client === client && input.key === key,
  );

/** Returns a cart's items. A destructive cart ignores the removal of an absent item, so it depends on the order. */
export const cartItems = (actions: readonly Input[], isDestructive: boolean): readonly string[] => {
  const counts = new Map<string, number>();
  for (const { kind, value } of actions) {
    const count = (counts.get(value) ?? 0) + (kind === 'insert' ? 1 : -1);
    counts.set(value, isDestructive ? Math.max(0, count) : count);
  }
  return inKeyOrder(counts).flatMap(([item, count]) => Array.from({ length: count }, () => item));
};

/** Formats an input: `A→B`, `+book`. */
export const formatInput = ({ kind, key, value }: Input): string =>
  kind === 'edge' ? `${key}→${value}` : `${kind === 'insert' ? '+' : '−'}${value}`;
