import {
  clusterMembersOf,
  cutLinksOf,
  linkKey,
  planLinkChanges,
  type ServerLink,
  withLinksCut,
} from '../../narration/cluster.ts';
import type { Session } from '../../session/store.ts';
import { firstIntersection, type Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneX, laneY, lineBetween } from '../links/lanes.ts';
import { linkedServer, linksDrawnWhenIdle } from '../links/link-lines.ts';
import { serverForNextRequestOf } from '../links/next-request.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { drawnLineLength, MIN_DRAG_PIXELS } from './slicing.ts';

/** The longest stroke that cuts only the links that it crosses. A longer line draws a partition. */
const MAX_STROKE_PIXELS = 72;
/** A link may bend around a node, so it is followed in this many straight pieces. */
const PIECES = 15;

const crosses = (line: readonly Point[], lane: ReturnType<typeof lineBetween>): boolean => {
  const pointAt = (index: number): Point => ({
    x: laneX(lane, index / PIECES),
    y: laneY(lane, index / PIECES),
  });
  return Array.from({ length: PIECES }).some((_, index) =>
    firstIntersection(pointAt(index), pointAt(index + 1), line),
  );
};

/**
 * Returns the working links that a short stroke crosses. Returns null if the line should draw a partition instead, as
 * it always does in a challenge or while the partition tool is active.
 */
export const linksCrossedByStroke = (
  { limits, store }: Session,
  layout: StageLayout,
  line: readonly Point[],
): readonly ServerLink[] | null => {
  const state = store.getState();
  const view = stageViewModelOf(state);
  const length = drawnLineLength(line);
  if (
    !view ||
    limits ||
    state.slicing ||
    length < MIN_DRAG_PIXELS / 2 ||
    length > MAX_STROKE_PIXELS
  )
    return null;
  const ofClients = [...view.clients].flatMap(([id, { server }]): readonly ServerLink[] => {
    const target = serverForNextRequestOf(state, id) ?? server;
    return target ? [[id, linkedServer(id, target, view.sideStatuses, layout)]] : [];
  });
  // Only drawn links can be cut. A graph topology's edges replace the mesh, and a hash ring's line is not a link.
  const { links, members, topology } = view;
  const mesh = topology && !layout.isBoxed ? [] : linksDrawnWhenIdle(members.servers, links);
  const ofServers = topology?.kind === 'graph' ? topology.edges : mesh;
  const crossed = [...(ofServers ?? []), ...ofClients].filter(
    ([from, to]) =>
      !(view.cuts.has(linkKey(from, to)) && view.cuts.has(linkKey(to, from))) &&
      layout.points.has(from) &&
      layout.points.has(to) &&
      crosses(line, lineBetween(layout, from, to)),
  );
  // On a hash ring, a short stroke that crosses no link was still meant for one, and must not partition the cluster.
  const isRing = topology && topology.kind !== 'graph' && !layout.isBoxed;
  return crossed.length > 0 || isRing ? crossed : null;
};

/** Cuts links in both directions, as one undoable action. */
export const cutLinks = (session: Session, links: readonly ServerLink[]): void => {
  if (links.length === 0) {
    session.announce('That stroke crosses no link. Draw a longer line for a partition.');
    return;
  }
  const { world } = session.playback.theRun();
  const members = clusterMembersOf(world);
  const cuts = cutLinksOf(world, members);
  session.interveneAll(planLinkChanges(members, cuts, withLinksCut(cuts, links)));
};
