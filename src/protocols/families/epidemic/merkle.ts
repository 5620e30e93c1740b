import { draw } from '../../../kit/internal.ts';

/** The leaf hashes of a Merkle tree. Their number is a power of two, and an empty leaf is 0. */
export interface Hashed {
  readonly leaves: readonly number[];
}

/** A Merkle tree node: its index within its level, and its hash. */
export interface TreeNode {
  readonly index: number;
  readonly hash: number;
}

/** Returns the number of levels below the root. */
export const depthOf = ({ leaves }: Hashed): number => 31 - Math.clz32(leaves.length);

/**
 * Returns a tree node's hash. A leaf hashes its entries, and an inner node its two children's
 * hashes in order (Merkle, "A digital signature based on a conventional encryption function",
 * 1987). Level 0 is the root.
 */
export const nodeHash = (hashed: Hashed, level: number, index: number): number => {
  if (level === depthOf(hashed)) return hashed.leaves[index] ?? 0;
  const left = nodeHash(hashed, level + 1, 2 * index);
  const right = nodeHash(hashed, level + 1, 2 * index + 1);
  return left === 0 && right === 0 ? 0 : draw(left, right);
};

/** Returns the indices at one level where a peer's hashes differ from the local ones. */
export const differingNodes = (
  hashed: Hashed,
  level: number,
  others: readonly TreeNode[],
): readonly number[] =>
  others.flatMap(({ index, hash }) => (nodeHash(hashed, level, index) === hash ? [] : [index]));

/** Returns the local children of these tree nodes, for the peer to compare next. */
export const childrenOf = (
  hashed: Hashed,
  level: number,
  parents: readonly number[],
): readonly TreeNode[] =>
  parents
    .flatMap((parent) => [2 * parent, 2 * parent + 1])
    .map((index) => ({ index, hash: nodeHash(hashed, level + 1, index) }));

/** Formats a tree node as its path from the root: `root`, `0`, `01`, … */
export const pathOf = (level: number, index: number): string =>
  level === 0 ? 'root' : index.toString(2).padStart(level, '0');
