import type { NodeId } from '../../sim/data/identifiers.ts';
import type { LabelSpan } from '../labels/text-fit.ts';
import { rowTop } from '../nodes/glyph-geometry.ts';
import { metricsForAvailableRoom } from './crowded-metrics.ts';
import type { Box } from './geometry.ts';
import type { StageLayout } from './layout.ts';
import { nodePartBoxes } from './node-metrics.ts';
import { rowSlotBox, serverBoxesAt } from './row-slots.ts';

/** How far a label may extend from its node's centre. A wider label would no longer seem to belong to its node. */
const MAX_REACH = 150;
const MAX_WIDTH = 230;
/**
 * On a circle, a row of chips is limited to this width at its outer end, so that it keeps out of the middle, where the
 * messages are.
 */
const AMPLE_WIDTH = 176;
const MARGIN = 6;
/** With more nodes than this, labels keep to their reserved boxes, since there is no spare room worth searching for. */
const MAX_NODES = 20;

/**
 * Returns the horizontal room for each node's labels: its row slot (`Dock`) if it has one, or else its reserved box and
 * half of the free space on either side.
 */
export const nodeLabelSpans = (layout: StageLayout): ReadonlyMap<NodeId, LabelSpan> => {
  const { clients, rowSlots, metrics, points, size } = layout;
  const crowded = metricsForAvailableRoom(layout);
  const boxes = [...points].map(([id, point]) => {
    const rowSlot = rowSlots?.get(id);
    if (rowSlot)
      return { id, point, parts: serverBoxesAt(metrics, point, rowSlot), own: undefined };
    const client = clients.get(id);
    const parts: readonly Box[] = client
      ? [client.box]
      : nodePartBoxes(crowded.get(id) ?? metrics, point);
    const last = parts.at(-1);
    const own = client || !last ? last : { ...last, top: point.y + rowTop(metrics) };
    return { id, point, parts: own ? [...parts.slice(0, -1), own] : parts, own };
  });
  return new Map(
    boxes.flatMap(({ id, point: { x }, own }): [NodeId, LabelSpan][] => {
      const rowSlot = rowSlots?.get(id);
      if (rowSlot) return [[id, rowSlotBox(metrics, rowSlot)]];
      if (own === undefined) return [];
      if (points.size > MAX_NODES) return [[id, { left: own.left - x, right: own.right - x }]];
      let left = Math.max(MARGIN, x - MAX_REACH);
      let right = Math.min(size.width - MARGIN, x + MAX_REACH + (own.left + own.right) / 2 - x);
      for (const other of boxes.flatMap((each) => (each.id === id ? [] : each.parts))) {
        if (other.bottom <= own.top || other.top >= own.bottom) continue;
        if (other.left + other.right < 2 * x)
          left = Math.max(left, (other.right + own.left) / 2 + MARGIN);
        else right = Math.min(right, (other.left + own.right) / 2 - MARGIN);
      }
      // A row must not reach across the gap of a partition.
      for (const wall of layout.reserved ?? []) {
        if (wall.top > own.top - 2 * metrics.radius || wall.bottom < own.bottom) continue;
        if (wall.right <= x) left = Math.max(left, wall.right);
        else if (wall.left >= x) right = Math.min(right, wall.left);
      }
      const span = { left: Math.min(left, own.left) - x, right: Math.max(right, own.right) - x };
      if (rowSlots && !clients.has(id))
        return [
          [
            id,
            2 * x < size.width
              ? { ...span, right: Math.min(span.right, span.left + AMPLE_WIDTH) }
              : { ...span, left: Math.max(span.left, span.right - AMPLE_WIDTH) },
          ],
        ];
      const scale = Math.min(1, MAX_WIDTH / (span.right - span.left));
      return [[id, { left: span.left * scale, right: span.right * scale }]];
    }),
  );
};
