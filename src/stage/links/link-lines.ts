import type { MouseEvent } from 'react';
import {
  type ClusterMembers,
  type CutLinks,
  fullMeshLinkCount,
  planLinkChanges,
  type ServerLink,
  undirectedLinksOf,
  withLinksHealed,
} from '../../narration/cluster.ts';
import { type StageSelection, useContextSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { distance, distanceToSegment, type Point, type Segment } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { pointerToStagePoint } from '../pointer/gesture.ts';
import { borderPoint } from './lanes.ts';

/** Returns the link nearest to a point within `reach` pixels, or null. */
export const linkAt = (
  point: Point,
  links: Iterable<readonly [NodeId, NodeId]>,
  { points }: Pick<StageLayout, 'points'>,
  reach: number,
): readonly [NodeId, NodeId] | null => {
  let nearest: readonly [NodeId, NodeId] | null = null;
  let least = reach;
  for (const link of links) {
    const from = points.get(link[0]);
    const to = points.get(link[1]);
    if (from === undefined || to === undefined) continue;
    const far = distanceToSegment(point, from, to);
    if (far > least) continue;
    least = far;
    nearest = link;
  }
  return nearest;
};

/** With more server links than this, only those in use or cut are drawn. */
const MAX_IDLE_LINKS = 450;

/**
 * A full mesh with more links than this is not drawn while idle. It would be a grey blur, repainted under every moving
 * message.
 */
const MAX_MESH_LINKS = 120;

/** Returns the links that are drawn even when idle, or null if there are too many. */
export const linksDrawnWhenIdle = (
  servers: readonly NodeId[],
  existing: readonly ServerLink[] | null,
): readonly ServerLink[] | null => {
  const count = existing === null ? fullMeshLinkCount(servers.length) : existing.length;
  if (count > (existing === null ? MAX_MESH_LINKS : MAX_IDLE_LINKS)) return null;
  return existing ?? undirectedLinksOf({ servers, clients: [] });
};

type Links = Iterable<readonly [NodeId, NodeId]>;

/** Links as straight lines from centre to centre. */
export const linkSegments = (
  links: Links,
  { points }: Pick<StageLayout, 'points'>,
): readonly Segment[] =>
  [...links].flatMap(([from, to]) => {
    const origin = points.get(from);
    const target = points.get(to);
    return origin === undefined || target === undefined ? [] : [[origin, target] as const];
  });

/** Returns the straight links inside each side of a partition, including those of its clients. */
export const linksWithinPartitionSides = (
  parts: readonly ClusterMembers[],
  layout: Pick<StageLayout, 'points'>,
): readonly Segment[] =>
  parts.flatMap((part) =>
    fullMeshLinkCount(part.servers.length) > MAX_MESH_LINKS
      ? []
      : linkSegments(undirectedLinksOf(part), layout),
  );

/**
 * Returns the server to which a client's link is drawn: the one it talks to, or if a partition
 * separates them, the nearest one on the client's side.
 */
export const linkedServer = (
  client: NodeId,
  target: NodeId,
  sides: readonly { readonly part: ClusterMembers }[],
  { points }: Pick<StageLayout, 'points'>,
): NodeId => {
  const own = sides.find(({ part }) => part.clients.includes(client))?.part.servers;
  const origin = points.get(client);
  if (own === undefined || origin === undefined || own.includes(target)) return target;
  const distanceTo = (id: NodeId): number => distance(origin, points.get(id) ?? origin);
  return own.toSorted((one, other) => distanceTo(one) - distanceTo(other))[0] ?? target;
};

/** Returns one SVG path for many links, as straight lines from border to border. */
export const linksPath = (links: Links, layout: StageLayout): string => {
  let path = '';
  for (const [from, to] of links) {
    const origin = layout.points.get(from);
    const target = layout.points.get(to);
    if (origin === undefined || target === undefined) continue;
    const start = borderPoint(layout, from, target);
    const end = borderPoint(layout, to, origin);
    path += `M${start.x.toFixed(1)} ${start.y.toFixed(1)}L${end.x.toFixed(1)} ${end.y.toFixed(1)}`;
  }
  return path;
};

const REACH_PIXELS = 9;

/** Returns the link that was clicked among links drawn as one path, or null. */
export const clickedLink = (
  event: MouseEvent<SVGElement>,
  links: Links,
  layout: StageLayout,
): StageSelection | null => {
  const at = pointerToStagePoint(event.currentTarget.ownerSVGElement, event);
  const pressed = linkAt(at, links, layout, REACH_PIXELS);
  return pressed === null ? null : { kind: 'link', from: pressed[0], to: pressed[1] };
};

/** Returns a function that heals links in both directions as one undoable action. */
export const useHealLinks = () => {
  const session = useContextSession();
  return (members: ClusterMembers, cuts: CutLinks, links: Links): void => {
    session.interveneAll(planLinkChanges(members, cuts, withLinksHealed(cuts, [...links])));
  };
};
