import fc from 'fast-check';
import { expect, it } from 'vitest';
import { childrenOf, depthOf, differingNodes, type Hashed, nodeHash, pathOf } from './merkle.ts';

/** Descends both trees as two nodes would, and returns the leaves that differ. */
const differingLeaves = (one: Hashed, other: Hashed): readonly number[] => {
  let parents = differingNodes(one, 0, [{ index: 0, hash: nodeHash(other, 0, 0) }]);
  for (let level = 0; level < depthOf(one); level++)
    parents = differingNodes(one, level + 1, childrenOf(other, level, parents));
  return parents;
};

it('comparing two trees finds exactly the differing leaves', () => {
  const leaves = Array.from({ length: 16 }, (_, place) => (place % 3 === 0 ? 0 : place));
  const places = leaves.map((_, place) => place);
  fc.assert(
    fc.property(fc.subarray(places), (changed) => {
      const other = leaves.map((hash, place) => (changed.includes(place) ? hash + 100 : hash));
      expect(differingLeaves({ leaves }, { leaves: other })).toEqual(changed);
    }),
  );
});

it('a node is named by its path', () => {
  expect([pathOf(0, 0), pathOf(1, 1), pathOf(4, 6)]).toEqual(['root', '1', '0110']);
});
