import type { NodeId } from '../../sim/data/identifiers.ts';
import { boxesOverlap } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import {
  MIN_NODE_GAP,
  MIN_VALUE_TEXT_PIXELS,
  type NodeMetrics,
  nodePartBoxes,
} from './node-metrics.ts';

/** The margin between the labels below a disc and the stage's edge. */
const EDGE = 4;

/** Returns adjusted metrics for servers that have more or less room below them than the layout reserved. */
export const metricsForAvailableRoom = ({
  clients,
  rowSlots,
  metrics,
  points,
  size,
}: Pick<StageLayout, 'clients' | 'rowSlots' | 'metrics' | 'points' | 'size'>): ReadonlyMap<
  NodeId,
  NodeMetrics
> => {
  const crowded = new Map<NodeId, NodeMetrics>();
  const isMarked = metrics.detail === 'marked';
  if (metrics.detail === 'tiny' || metrics.detail === 'dot') return crowded;
  const reserved = metrics.box.right;
  const usual = isMarked ? MIN_VALUE_TEXT_PIXELS / 2 : reserved;
  const widest = { ...metrics, box: { ...metrics.box, left: -usual, right: usual } };
  const servers = [...points].filter(([id]) => !clients.has(id) && !rowSlots?.has(id));
  for (const [id, point] of servers) {
    const [, row] = nodePartBoxes(widest, point);
    const below = { ...row, left: row.left - MIN_NODE_GAP, right: row.right + MIN_NODE_GAP };
    const within = isMarked ? Math.min(usual, point.x - EDGE, size.width - point.x - EDGE) : usual;
    const half = servers.reduce((least, [other, there]) => {
      if (other === id) return least;
      const across = Math.abs(there.x - point.x) - MIN_NODE_GAP;
      const [disc, log] = nodePartBoxes(widest, there);
      return Math.min(
        least,
        boxesOverlap(below, disc) ? across - (disc.right - there.x) : usual,
        // If two servers' rows would overlap, each gets half of the space between them.
        boxesOverlap(below, log) ? across / 2 : usual,
      );
    }, within);
    if (half === reserved) continue;
    const left = Math.max(half, isMarked ? reserved : metrics.radius);
    crowded.set(id, {
      ...metrics,
      box: { ...metrics.box, left: -left, right: left },
    });
  }
  return crowded;
};
