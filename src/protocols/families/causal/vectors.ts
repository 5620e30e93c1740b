import { type Copy, type NodeId, statusCopy } from '../../../kit/internal.ts';

/** One counter per server, in the order n1, n2, … */
export type Vector = readonly number[];

/** Returns a server's position in a vector: 0 for n1. */
export const indexOfServer = (id: NodeId): number => Number(id.slice(1)) - 1;

/** Returns the server at a position of a vector. */
export const serverAtIndex = (index: number): NodeId => `n${index + 1}`;

/** Returns a vector of zeros. */
export const zeroVector = (length: number): Vector => Array.from({ length }, () => 0);

/** Returns whether every counter of `a` is at least that of `b`. */
export const dominates = (a: Vector, b: Vector): boolean =>
  b.every((count, index) => (a[index] ?? 0) >= count);

/** Returns the servers whose counter in `a` is lower than in `b`. */
export const laggingEntries = (a: Vector, b: Vector): readonly NodeId[] =>
  b.flatMap((count, index) => ((a[index] ?? 0) < count ? [serverAtIndex(index)] : []));

/** Returns the element-wise maximum. */
export const mergeVectors = (a: Vector, b: Vector): Vector =>
  a.map((count, index) => Math.max(count, b[index] ?? 0));

/** Formats a vector: `[1,0,2]`. */
export const formatVector = (vector: Vector): string => `[${vector.join(',')}]`;

/** Returns the chip of a vector clock. A narrow one omits the commas between single digits, or else the brackets. */
export const vectorCopy = (vector: Vector): Copy => ({
  ...statusCopy('vector', formatVector(vector)),
  shortLabel: vector.every((count) => count < 10) ? `[${vector.join('')}]` : vector.join(),
});
