import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import {
  type ClusterMembers,
  type CutLinks,
  groupConnectedNodes,
  type LinkKey,
  linkKey,
  type NetworkComponent,
  undirectedLinksOf,
} from './partitions.ts';

const bothWays = (links: readonly (readonly [NodeId, NodeId])[]): Set<LinkKey> =>
  new Set(links.flatMap(([from, to]) => [linkKey(from, to), linkKey(to, from)]));

const sameCuts = (a: CutLinks, b: CutLinks): boolean =>
  a.size === b.size && [...a].every((key) => b.has(key));

const endsOf = (key: LinkKey): readonly [NodeId, NodeId] => {
  const [from = '', to = ''] = key.split('>');
  return [from, to];
};

/**
 * Returns the partition that cuts exactly these links, or null. It lists every group, except that
 * the one with the most servers may be omitted if it has no clients. The listed groups are then the
 * isolated ones.
 */
const asPartition = (members: ClusterMembers, cuts: CutLinks): Intervention | null => {
  const links = undirectedLinksOf(members);
  const groups = groupConnectedNodes([...members.servers, ...members.clients], links, cuts);
  if (groups.length < 2) return null;
  const groupOf = new Map(groups.flatMap((group, index) => group.map((id) => [id, index])));
  const between = links.filter(([from, to]) => groupOf.get(from) !== groupOf.get(to));
  if (!sameCuts(bothWays(between), cuts)) return null;
  const serversIn = (group: readonly NodeId[]): number =>
    group.filter((id) => members.servers.includes(id)).length;
  const [largest = []] = [...groups].sort((a, b) => serversIn(b) - serversIn(a));
  const mayStayUnnamed = serversIn(largest) === largest.length;
  return {
    kind: 'partition',
    groups: mayStayUnnamed ? groups.filter((group) => group !== largest) : groups,
  };
};

/**
 * Returns interventions that leave exactly the `wanted` links cut: one `heal` or `partition` if possible,
 * otherwise one per changed link.
 */
export const planLinkChanges = (
  members: ClusterMembers,
  cuts: CutLinks,
  wanted: CutLinks,
): readonly Intervention[] => {
  const changes: Intervention[] = [
    ...[...wanted]
      .filter((key) => !cuts.has(key))
      .map((key): Intervention => {
        const [from, to] = endsOf(key);
        return { kind: 'cut', from, to };
      }),
    ...[...cuts]
      .filter((key) => !wanted.has(key))
      .map((key): Intervention => {
        const [from, to] = endsOf(key);
        return { kind: 'mend', from, to };
      }),
  ];
  if (changes.length <= 1) return changes;
  if (wanted.size === 0) return [{ kind: 'heal' }];
  const partition = asPartition(members, wanted);
  return partition === null ? changes : [partition];
};

/** Adds both directions of these links to the cuts. */
export const withLinksCut = (
  cuts: CutLinks,
  links: readonly (readonly [NodeId, NodeId])[],
): ReadonlySet<LinkKey> => new Set([...cuts, ...bothWays(links)]);

/** Removes both directions of these links from the cuts. */
export const withLinksHealed = (
  cuts: CutLinks,
  links: readonly (readonly [NodeId, NodeId])[],
): ReadonlySet<LinkKey> => {
  const mended = bothWays(links);
  return new Set([...cuts].filter((key) => !mended.has(key)));
};

/** Lists the links between two components, including those of their clients. */
export const linksBetweenComponents = (
  members: ClusterMembers,
  one: NetworkComponent,
  other: NetworkComponent,
): readonly (readonly [NodeId, NodeId])[] => {
  const here = new Set([...one.servers, ...one.clients]);
  const there = new Set([...other.servers, ...other.clients]);
  return undirectedLinksOf(members).filter(
    ([from, to]) => (here.has(from) && there.has(to)) || (here.has(to) && there.has(from)),
  );
};
