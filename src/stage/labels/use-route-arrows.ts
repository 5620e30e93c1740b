import { useMemo } from 'react';
import { type SessionState, useSession } from '../../session/store.ts';
import type { Hop } from '../../sim/protocol/topology.ts';
import type { Box, Point } from '../layout/geometry.ts';
import { laneBetween } from '../links/lanes.ts';
import { laneUpTo } from '../links/partial-lanes.ts';
import type { MessageRouteLayout } from '../messages/message-track.ts';
import type { ZoneBoundary } from '../partitions/boundaries.ts';
import type { StageViewModel } from '../stage-view.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { placeRouteLabels, type RouteArrow } from './place-route-labels.ts';

const RECENT_EVENTS = 600;

interface DrawnHop extends RouteArrow, Pick<Hop, 'kind'> {
  readonly id: string;
  readonly centre: Point | undefined;
}

const routeOf = ({ run, subject }: SessionState): readonly Hop[] => {
  if (run?.protocol.route === undefined) return [];
  const { eventCount, interventions, operations, records } = run;
  // The route starts at the last action, or earlier if a request is still waiting, so that its route survives later
  // actions.
  const waiting = operations.find(
    ({ completedByEvent }) => (completedByEvent ?? eventCount) >= eventCount,
  );
  const lastAction = interventions.findLast(({ index }) => index < eventCount)?.index ?? 0;
  const start = Math.min(lastAction, waiting?.invokedByEvent ?? lastAction);
  return run.protocol.route(
    [...records.between(Math.max(start, eventCount - RECENT_EVENTS), eventCount)],
    subject,
  );
};

const routes = new WeakMap<StageViewModel, readonly [SessionState['subject'], route: string]>();

const serialisedRouteOf = (state: SessionState): string => {
  const view = stageViewModelOf(state);
  if (view === null || state.pendingSeek !== null) return '[]';
  const known = routes.get(view);
  const route = known?.[0] === state.subject ? known[1] : JSON.stringify(routeOf(state));
  routes.set(view, [state.subject, route]);
  return route;
};

/** Returns the arrows and labels for the hops of a request's route, if the protocol defines `route`. */
export const useRouteArrows = (
  { cutShare, layout }: MessageRouteLayout,
  obstacles: readonly Box[],
  boundaries: readonly ZoneBoundary[],
): readonly DrawnHop[] => {
  // Serialised, so that the labels are placed again only when the route changes.
  const serialised = useSession(serialisedRouteOf);
  return useMemo(() => {
    const hops = (JSON.parse(serialised) as readonly Hop[]) // serialised just above
      .filter(({ from, to }) => from !== to && layout.points.has(from) && layout.points.has(to))
      .map(({ from, to, kind, label, isDeadEnd }, index) => {
        const whole = laneBetween(layout, from, to);
        const lane = kind === 'lost' ? laneUpTo(whole, cutShare(from, to)) : whole;
        return {
          id: `${index} ${from} ${to}`,
          kind: isDeadEnd ? 'lost' : kind,
          text: label,
          lane,
          anchor: isDeadEnd ? layout.points.get(to) : undefined,
        };
      });
    const centres = placeRouteLabels(hops, obstacles, boundaries, layout.size);
    return hops.map((hop, index) => ({ ...hop, centre: centres[index] }));
  }, [serialised, cutShare, layout, obstacles, boundaries]);
};
