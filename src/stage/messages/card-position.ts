import { clamp } from '../../sim/data/arithmetic.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import type { StageLayout } from '../layout/layout.ts';

const GAP_PIXELS = 4;
const MIN_WIDTH_PIXELS = 280;
const MAX_WIDTH_PIXELS = 464;
/** The costs of covering a message's receiver or sender. Covering any other server costs 1. */
const COSTS = { receiver: 1_000, sender: 100 } as const;

/**
 * Returns the position of a selected message's card, in CSS pixels: at the left or right edge of the stage, whichever
 * covers least, and as wide as the servers allow. Returns undefined if the stage is too narrow to show anything beside
 * the card.
 */
export const messageCardPositionAtEdge = (
  { from, to }: Pick<MessageInFlight, 'from' | 'to'>,
  { clients, metrics, points, size }: StageLayout,
  scale: number,
): { readonly left: number; readonly width: number } | undefined => {
  const stagePixels = size.width * scale;
  if (stagePixels < 2 * MIN_WIDTH_PIXELS) return undefined;
  const dockAt = (edge: number) => {
    const nodes = [...points]
      .filter(([id]) => !clients.has(id) || id === from || id === to)
      .map(([id, { x }]) => ({
        room: (Math.abs(x - edge) - metrics.radius) * scale - 2 * GAP_PIXELS,
        cost: id === to ? COSTS.receiver : id === from ? COSTS.sender : 1,
      }));
    const width = clamp(
      Math.min(...nodes.map(({ room }) => room)),
      MIN_WIDTH_PIXELS,
      MAX_WIDTH_PIXELS,
    );
    return {
      place: { left: edge === 0 ? GAP_PIXELS : stagePixels - width - GAP_PIXELS, width },
      cost: nodes.reduce((sum, { cost, room }) => sum + (room < width ? cost : 0), 0),
    };
  };
  const [left, right] = [dockAt(0), dockAt(size.width)];
  // On a tie, take the edge away from the receiver, whose log lies on its outer side.
  const prefersLeft = 2 * (points.get(to)?.x ?? 0) > size.width;
  return (left.cost < right.cost || (left.cost === right.cost && prefersLeft) ? left : right).place;
};
