import type { ShownViolationMark } from '../../session/state.ts';
import { type Box, boxesAlong } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { lineBetween, pointOnLane } from '../links/lanes.ts';

/** The fractions at which a curved line is sampled. */
const SHARES = [0, 0.2, 0.4, 0.6, 0.8, 1];
const CLEARANCE = 4;

/**
 * Returns boxes along the lines from clients with violating reads to the servers that answered them. No label should
 * cover these.
 */
export const evidenceLineBoxes = (
  reads: ShownViolationMark['reads'],
  layout: StageLayout,
): readonly Box[] =>
  (reads ?? [])
    .filter(({ client, server }) => layout.points.has(client) && layout.points.has(server))
    .flatMap(({ client, server }) => {
      const line = lineBetween(layout, client, server);
      return boxesAlong(
        SHARES.map((share) => pointOnLane(line, share)),
        CLEARANCE,
      );
    });
