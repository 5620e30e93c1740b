import { useMemo } from 'react';
import type { ClusterMembers, CutLinks } from '../../narration/cluster.ts';
import { isClientIdleOnSlide } from '../../session/lecture/slides.ts';
import { originalScenarioScript } from '../../session/network/create-partition.ts';
import { clientHomeServers } from '../../session/network/home-servers.ts';
import {
  pageSession,
  type SessionState,
  useContextSession,
  useSession,
} from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { clientsWithCards } from '../clients/acting-clients.ts';
import { nodesToReserveRoomFor } from '../layout/arrange-stage.ts';
import { withGridPositions } from '../layout/grid-positions.ts';
import type { LazyRegionModule } from '../regions/region-code.ts';
import { rearrangementFreedomOf } from '../sides/freedom.ts';
import type { SideStatus } from '../stage-view.ts';
import { stageViewModelOf, useStageViewModel } from '../use-stage.ts';
import { useDeepStableValue } from './use-deep-stable-value.ts';

const NOBODY: ClusterMembers = { servers: [], clients: [] };
const NO_CUTS: CutLinks = new Set();
const NO_SIDE_STATUSES: readonly SideStatus[] = [];
const NO_CLIENTS: Scenario['clients'] = [];

/** The positions of a scenario that stores none. */
export const NO_POSITIONS: NonNullable<Scenario['positions']> = {};

/** Returns whether the Compare page is open. */
export const isOnComparePage = (): boolean => pageSession.store.getState().route.kind === 'compare';

const isInHandout = (): boolean => {
  const { route } = pageSession.store.getState();
  return route.kind === 'course' && route.hash.startsWith('#/course/read/');
};

/**
 * Returns the clients to draw. The Compare page, a handout and a role play leave out clients that have sent nothing
 * yet.
 */
export const drawnClients = (state: SessionState): readonly NodeId[] =>
  [...(stageViewModelOf(state)?.clients.values() ?? [])].flatMap(({ id, screen }) =>
    screen === null &&
    (state.viewpoint || isOnComparePage() || isInHandout() || isClientIdleOnSlide(id))
      ? []
      : id,
  );

/** Returns the number of columns of a protocol that is drawn as a grid. */
export const useGridColumns = (): number | null =>
  useStageViewModel(({ topology }) => (topology?.kind === 'graph' ? topology.columns : null)) ??
  null;

/**
 * Returns the parts of the scenario that decide the nodes' positions. They exclude the user's own actions, so that
 * those move no node.
 */
const usePlacing = (members: ClusterMembers) => {
  const given = useSession(({ run }) => run?.scenario.positions) ?? NO_POSITIONS;
  const columns = useGridColumns();
  const positions = useMemo(
    () => withGridPositions(given, members.servers, columns),
    [given, members, columns],
  );
  const specifications = useSession(({ run }) => run?.scenario.clients) ?? NO_CLIENTS;
  const regions = useSession(({ run }) => run?.scenario.regions);
  const script = useSession(originalScenarioScript);
  const scenario = useMemo(
    () => ({ clients: specifications, script, ...(regions && { regions }) }),
    [specifications, script, regions],
  );
  const homes = useMemo(() => clientHomeServers(scenario, members.servers), [scenario, members]);
  return { homes, positions, scenario };
};

/**
 * Returns the servers clockwise from the top, in the order of `seating`. With `onlyTurns`, as for a hash ring, their
 * usual order is only rotated, or the ring's line would cross itself.
 */
const seatServers = (
  servers: readonly NodeId[],
  seating: readonly NodeId[],
  onlyTurns: boolean,
): readonly NodeId[] => {
  const order = onlyTurns ? servers.slice(Math.max(0, servers.indexOf(seating[0] ?? ''))) : seating;
  return [...new Set([...order.filter((id) => servers.includes(id)), ...servers])];
};

/** Returns the nodes on the stage, in the order of their slots, and how the network divides them. */
export const useStageNodes = (
  showsClients: boolean,
  seating: readonly NodeId[] = NOBODY.servers,
  regionCode?: LazyRegionModule,
) => {
  const session = useContextSession();
  const members = useStageViewModel((view) => view.members) ?? NOBODY;
  const cuts = useStageViewModel((view) => view.cuts) ?? NO_CUTS;
  const sideStatuses = useStageViewModel((view) => view.sideStatuses) ?? NO_SIDE_STATUSES;
  const { homes, positions, scenario } = usePlacing(members);
  const { regions, script } = scenario;
  const everyClient = members.clients.filter(
    (id) => showsClients && session.limits?.usesClient(id) !== false,
  );
  const current = useSession(({ run }) => run?.scenario) ?? scenario;
  // Plan the layout for the story's own clients only. A client that the user brings in takes the room that is left.
  const opening = useDeepStableValue(clientsWithCards(everyClient, { ...current, script }));
  const clients = useDeepStableValue([
    ...new Set([...opening, ...clientsWithCards(everyClient, current)]),
  ]);
  const freedom = useStageViewModel((view) =>
    rearrangementFreedomOf(view, { ...scenario, positions }),
  );
  const seated = useDeepStableValue(seatServers(members.servers, seating, freedom === 'turn'));
  const planned = useMemo(() => {
    const usual = nodesToReserveRoomFor({ servers: seated, clients: opening }, scenario);
    const servers = regionCode?.orderRingWestToEast(seated, scenario.regions, freedom === 'turn');
    return servers ? { ...usual, servers } : usual;
  }, [seated, opening, scenario, regionCode, freedom]);
  const parts = useDeepStableValue(sideStatuses.map(({ part }) => part));
  return {
    clients,
    cuts,
    freedom,
    homes,
    members,
    sideStatuses,
    parts,
    planned,
    positions,
    regions,
    seated,
  };
};

/** The nodes on the stage, and how the network divides them. */
export type StageNodesAndSides = ReturnType<typeof useStageNodes>;
