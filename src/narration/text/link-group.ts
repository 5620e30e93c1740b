import { formatList, formatTruncatedList } from '../../kit/presentation/words.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';

export interface DirectedLink {
  readonly from: NodeId;
  readonly to: NodeId;
}

const SHOWN_LINKS = 4;
const MAX_LISTED_NODES = 8;
const FIRST_NODES = 3;

/** Names the nodes on one side of a partition, or only the first few of a large side. */
export const formatPartitionSide = (nodes: readonly NodeId[]): string =>
  nodes.length > MAX_LISTED_NODES ? formatTruncatedList(nodes, FIRST_NODES) : formatList(nodes);

/**
 * Describes links cut or healed together: as a partition if they separate two sets completely, otherwise as
 * a list.
 */
export const linkGroupText = (kind: 'cut' | 'mend', links: readonly DirectedLink[]): string => {
  const sides = partitionSidesOfLinks(links);
  if (sides !== null) {
    const [few, many] = sides;
    return kind === 'cut'
      ? `a partition separates ${formatPartitionSide(few)} from ${formatPartitionSide(many)}`
      : `the network reconnects ${formatPartitionSide(few)} to ${formatPartitionSide(many)}`;
  }
  const names = linkNames(links);
  const rest = names.length - SHOWN_LINKS;
  const label = kind === 'cut' ? 'links cut:' : 'links healed:';
  return rest > 1
    ? `${label} ${names.slice(0, SHOWN_LINKS).join(', ')} and ${rest} more`
    : `${label} ${formatList(names)}`;
};

/**
 * Formats each pair of nodes once: `n1 – n2` if both directions are listed, otherwise `n1 → n2`.
 */
const linkNames = (links: readonly DirectedLink[]): readonly string[] => {
  const present = new Set(links.map(({ from, to }) => `${from}>${to}`));
  const names = new Set<string>();
  for (const { from, to } of links) {
    if (!present.has(`${to}>${from}`)) names.add(`${from} → ${to}`);
    else if (!names.has(`${to} – ${from}`)) names.add(`${from} – ${to}`);
  }
  return [...names];
};

/** Returns the two node sets, smaller first, that these links connect completely; otherwise null. */
export const partitionSidesOfLinks = (
  links: readonly DirectedLink[],
): readonly [readonly NodeId[], readonly NodeId[]] | null => {
  const neighbours = new Map<NodeId, Set<NodeId>>();
  for (const { from, to } of links) {
    const known = neighbours.get(from) ?? new Set();
    neighbours.set(from, known.add(to));
  }
  const first = links[0];
  const there = first && neighbours.get(first.from);
  const here = first && neighbours.get(first.to);
  if (!there || !here || neighbours.size !== here.size + there.size) return null;
  const joins = (side: Set<NodeId>, other: Set<NodeId>) =>
    [...side].every((node) => {
      const reached = neighbours.get(node);
      return reached?.size === other.size && [...other].every((id) => reached.has(id));
    });
  if (!joins(here, there) || !joins(there, here)) return null;
  if (here.size === 1 && there.size === 1) return null;
  const sorted = [[...here].sort(byName), [...there].sort(byName)] as const;
  return here.size <= there.size ? sorted : [sorted[1], sorted[0]];
};

const byName = (one: NodeId, other: NodeId): number =>
  one.charCodeAt(0) - other.charCodeAt(0) || Number(one.slice(1)) - Number(other.slice(1));
