import {
  moveNodeToRegion,
  regionPlacementOf,
  supportsRegionPlacement,
} from '../../narration/setup.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { WorldRegion } from '../../sim/scenario/world-regions.ts';
import type { Session } from '../store.ts';
import { applySetup } from './apply-setup.ts';
import { placementChangesOf } from './region-choices.ts';

/** Moves a node to a region, as dragging it on the map does, or announces why it cannot move. */
export const moveToRegion = (session: Session, id: NodeId, region: WorldRegion): void => {
  const { run } = session.store.getState();
  if (run === null) return;
  const { protocol, scenario } = run;
  if (!supportsRegionPlacement(protocol, scenario))
    session.announce('Nodes can change regions only in free play.');
  else if (!(id in regionPlacementOf(scenario)))
    session.announce(`${id} was added during the run, so it stays in its region.`);
  else applySetup(session, placementChangesOf(moveNodeToRegion(protocol, scenario, id, region)));
};
