import { useMemo } from 'react';
import { type SessionState, useSession } from '../../session/store.ts';
import type { Hop } from '../../sim/protocol/topology.ts';
import type { Box, Point } from '../layout/geometry.ts';
import { laneBetween, laneUpTo } from '../links/lanes.ts';
import type { MessageRoutes } from '../messages/message-pool.ts';
import type { StageView } from '../stage-view.ts';
import { stageViewOf } from '../use-stage.ts';
import { type LabelRequest, placeLabels } from './place-labels.ts';

const RECENT_EVENTS = 600;
/** The fraction of its lane after which a lost message's arrow ends. */
const LOST_SHARE = 0.42;

interface DrawnHop extends LabelRequest, Pick<Hop, 'kind'> {
  readonly id: string;
  readonly centre: Point | undefined;
}

const routeOf = (run: SessionState['run']): readonly Hop[] => {
  if (run?.protocol.route === undefined) return [];
  const { eventCount, interventions, operations, records } = run;
  // A request that still waits keeps its route through later actions.
  const waiting = operations.find(
    ({ completedByEvent }) => (completedByEvent ?? eventCount) >= eventCount,
  );
  const lastAction = interventions.findLast(({ index }) => index < eventCount)?.index ?? 0;
  const start = Math.min(lastAction, waiting?.invokedByEvent ?? lastAction);
  return run.protocol.route([
    ...records.between(Math.max(start, eventCount - RECENT_EVENTS), eventCount),
  ]);
};

const routes = new WeakMap<StageView, string>();

const serialisedRouteOf = (state: SessionState): string => {
  const view = stageViewOf(state);
  if (view === null || state.pendingSeek !== null) return '[]';
  const route = routes.get(view) ?? JSON.stringify(routeOf(state.run));
  routes.set(view, route);
  return route;
};

/** Returns the arrows and labels of the route that the protocol traces. */
export const useRoute = (
  { layout }: MessageRoutes,
  obstacles: readonly Box[],
): readonly DrawnHop[] => {
  // Serialised, so that the labels are placed again only when the route changes.
  const serialised = useSession(serialisedRouteOf);
  return useMemo(() => {
    const hops = (JSON.parse(serialised) as readonly Hop[]) // serialised just above
      .filter(({ from, to }) => from !== to && layout.points.has(from) && layout.points.has(to))
      .map(({ from, to, kind, label, isDeadEnd }, index) => {
        const lane = laneBetween(layout, from, to);
        return {
          id: `${index} ${from} ${to}`,
          kind: isDeadEnd ? 'lost' : kind,
          text: label,
          lane: kind === 'lost' ? laneUpTo(lane, LOST_SHARE) : lane,
        };
      });
    const centres = placeLabels(hops, obstacles, layout.size);
    return hops.map((hop) => ({ ...hop, centre: centres.get(hop) }));
  }, [serialised, layout, obstacles]);
};
