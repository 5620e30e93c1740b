import { interventionsToChangeSide } from '../../session/network/change-side.ts';
import type { Session } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { trackPending } from '../../ui/pending.ts';
import { distanceToBox, type Point } from '../layout/geometry.ts';
import type { ShownRegionBoxes } from './cut-boxes.ts';
import { nodesOf } from './region-groups.ts';

/**
 * Handles a node that the user has dragged into another region's box. During a partition the node changes sides, and
 * otherwise it moves to that region.
 */
export const handleNodeDropInRegion = (
  session: Session,
  { regions, zones }: ShownRegionBoxes,
  id: NodeId,
  point: Point,
): void => {
  const { run } = session.store.getState();
  const from = regions.find((region) => nodesOf(region).includes(id));
  const [to] = regions.toSorted(
    (one, other) => distanceToBox(point, one.box) - distanceToBox(point, other.box),
  );
  if (!run || !from || !to) return;
  const isBetween = zones !== null && from.clients.includes(id) && distanceToBox(point, to.box) > 0;
  const changes =
    isBetween || to.side !== from.side
      ? interventionsToChangeSide(run, id, isBetween ? 'both' : to.side === 0 ? 0 : 1)
      : [];
  if (changes.length > 0) session.interveneAll(changes);
  else if (zones)
    session.announce(`Drag ${id} across the dashed line to move it to the other side.`);
  else if (to === from) session.announce(`Drag ${id} into another box to move it to that region.`);
  else
    trackPending(import('../../session/setup/move-to-region.ts')).then(({ moveToRegion }) => {
      if (session.store.getState().run === run) moveToRegion(session, id, to.name);
    }, reportError);
};
