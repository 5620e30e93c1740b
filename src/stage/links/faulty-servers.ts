import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { type Box, boxesOverlap, distanceToBox } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import type { FaultyLink } from './faulty-links.ts';
import { labelBoxAt } from './LinkLabel.tsx';

/** The gaps between a disc and its label's centre, and the turns away from the outward direction, best first. */
const GAPS_PIXELS = [20, 32, 48, 64, 80];
const TURNS_RADIANS = [0, 0.4, -0.4, 0.8, -0.8, 1.2, -1.2, 1.6, -1.6];
/** The room for the selection's ring. */
const RING_PIXELS = 8;

/**
 * Returns the servers whose links to all other servers (at least two) have the same fault, each with the text of that
 * fault.
 */
export const findServersWithFaultyLinks = (
  links: readonly FaultyLink[],
  nodeIds: readonly NodeId[],
): ReadonlyMap<NodeId, string> => {
  const servers = nodeIds.filter(isServerId);
  return new Map(
    servers.flatMap((id) => {
      const own = links.filter(
        ({ from, isBothWays, to }) =>
          isBothWays && [from, to].includes(id) && [from, to].every(isServerId),
      );
      const [amounts, other] = new Set(own.map((each) => each.amounts));
      const hasAll = own.length > 1 && own.length === servers.length - 1;
      return hasAll && amounts && !other ? [[id, amounts] as const] : [];
    }),
  );
};

/** Returns a free box for a label on the outer side of a server, where no message passes, if there is one. */
export const placeServerLabel = (
  { metrics: { radius }, points, size }: StageLayout,
  id: NodeId,
  text: string,
  taken: readonly Box[],
): Box | undefined => {
  const { x = 0, y = 0 } = points.get(id) ?? {};
  const servers = [...points].flatMap(([each, point]) => (isServerId(each) ? point : []));
  const outwards = Math.atan2(
    servers.reduce((sum, point) => sum + y - point.y, 0),
    servers.reduce((sum, point) => sum + x - point.x, 0),
  );
  return GAPS_PIXELS.flatMap((gap) =>
    TURNS_RADIANS.map((turn) =>
      labelBoxAt(
        {
          x: x + (radius + gap) * Math.cos(outwards + turn),
          y: y + (radius + gap) * Math.sin(outwards + turn),
        },
        text,
      ),
    ),
  ).find(
    (box) =>
      Math.min(box.left, box.top, size.width - box.right, size.height - box.bottom) >= 0 &&
      servers.every((point) => distanceToBox(point, box) > radius + RING_PIXELS) &&
      // Keep clear of the upper right, where a selected server has its Crash button.
      !(box.right > x && box.top < y - radius / 2) &&
      !taken.some((other) => boxesOverlap(box, other)),
  );
};
