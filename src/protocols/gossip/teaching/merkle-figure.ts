import type { EventRecord, Figures, GraphVertex, NodeId } from '../../../kit/internal.ts';
import { depthOf, nodeHash, pathOf } from '../../families/epidemic/merkle.ts';
import { type Database, entriesIn, formatChecksum } from '../algorithm/database.ts';
import { gossipNode } from '../algorithm/gossip.ts';

/** The most differing nodes of one level whose children are drawn. */
const MOST_BRANCHES = 2;

/** Follows one pair of sites down their trees, until it reaches the leaves or another pair gets as far. */
class Descent {
  pair: readonly NodeId[] = [];
  /** The deepest level that the pair has compared. */
  level = -1;

  observe({ after, before, node }: EventRecord): void {
    const site = gossipNode.read(after);
    const comparison = site?.comparison;
    if (!site || node === null || !comparison?.differing.length) return;
    if (comparison === gossipNode.read(before)?.comparison) return;
    const { level, partner } = comparison;
    const isSamePair = this.pair.includes(node) && this.pair.includes(partner);
    if (level <= this.level && this.level < depthOf(site.database)) return;
    if (level === this.level && isSamePair) return;
    if (!isSamePair) this.pair = [partner, node];
    this.level = level;
  }
}

const createDescent = (): Descent => new Descent();

/** Lists the root, its children, and the children of each node at which two databases differ. */
const listVertices = (one: Database, other: Database, comparedLevel: number) => {
  const vertices: (GraphVertex & { readonly parent: string | null })[] = [];
  const differs = (level: number, index: number): boolean =>
    nodeHash(one, level, index) !== nodeHash(other, level, index);
  const lastLevel = differs(0, 0) ? comparedLevel : Math.min(comparedLevel, 0);
  let indexes = [0];
  for (let level = 0; level <= depthOf(one); level++) {
    for (const index of indexes) {
      const hashes = [one, other].map((database) =>
        formatChecksum(nodeHash(database, level, index)).slice(0, 4),
      );
      const isDifferent = differs(level, index);
      const keys = level === depthOf(one) ? entriesIn(one, [index]).map(({ key }) => key) : [];
      vertices.push({
        id: pathOf(level, index),
        parent: level === 0 ? null : pathOf(level - 1, index >> 1),
        layer: level,
        text: hashes.join(isDifferent ? ' ≠ ' : ' = '),
        ...(level > lastLevel
          ? { style: 'dashed' }
          : isDifferent
            ? { style: 'filled', colour: 'caution' }
            : { style: 'outlined' }),
        ...(keys.length > 0 && {
          caption: `${keys.slice(0, 3).join(', ')}${keys.length > 3 ? ', …' : ''}`,
        }),
      });
    }
    indexes = indexes
      .filter((index) => level === 0 || differs(level, index))
      .slice(0, MOST_BRANCHES)
      .flatMap((index) => [2 * index, 2 * index + 1]);
  }
  return vertices;
};

/** The hashes of the two sites that last found a difference, along the path to it. Empty unless sites compare Merkle trees. */
export const merkleFigures: Figures = ({ nodes, observe }) => {
  const sites = nodes.flatMap(({ state }) => gossipNode.read(state) ?? []);
  if (sites[0]?.self.parameters.comparison !== 'merkle') return [];
  const { level = -1, pair = [] } = observe(createDescent) ?? {};
  const compared = sites.filter(({ self }) => pair.includes(self.id));
  const [one, other] = compared.length === 2 ? compared : sites;
  if (one === undefined || other === undefined) return [];
  // Equal roots end a comparison, so the observer never follows one.
  const hasCompared = sites.some(({ comparison }) => comparison !== null);
  const vertices = listVertices(
    one.database,
    other.database,
    pair.length === 0 && hasCompared && one.database.checksum === other.database.checksum
      ? 0
      : level,
  );
  return [
    {
      id: 'merkle-tree',
      title: 'Merkle tree',
      subtitle: `The hashes of ${one.self.id} and ${other.self.id}`,
      diagrams: [
        {
          kind: 'graph',
          direction: 'down',
          vertices,
          edges: vertices.flatMap(({ id, parent }) => (parent ? { from: parent, to: id } : [])),
          legend: { filled: 'different', outlined: 'equal', dashed: 'not compared' },
        },
      ],
    },
  ];
};
