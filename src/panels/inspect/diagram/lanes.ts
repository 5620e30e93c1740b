import type { NodeId } from '../../../sim/data/identifiers.ts';

/** The vertical positions of the lifelines. */
export interface LifelinePositions {
  readonly ids: readonly NodeId[];
  readonly height: number;
  /** The distance between two adjacent lifelines, in pixels. */
  readonly gap: number;
  /** The lifeline's distance from the top in pixels; null for a node that is not shown. */
  readonly yOf: (id: NodeId) => number | null;
}

const MARGIN = 10;
/** The largest distance between two lifelines, so that a small cluster is not spread over the whole height. */
const WIDEST_GAP = 44;
const LABEL_HEIGHT = 15;

/** Spreads the nodes over the height in pixels. */
export const lifelinePositionsFor = (ids: readonly NodeId[], height: number): LifelinePositions => {
  const room = Math.max(0, height - 2 * MARGIN);
  const gap = ids.length > 1 ? Math.min(WIDEST_GAP, room / (ids.length - 1)) : 0;
  const first = MARGIN + (room - gap * Math.max(0, ids.length - 1)) / 2;
  const places = new Map(ids.map((id, place) => [id, Math.round(first + place * gap)]));
  return { ids, height, gap, yOf: (id) => places.get(id) ?? null };
};

/** Returns lifeline widths in pixels: `leads` for a leader, `lives` otherwise. */
export const lifelineWidths = (gap: number): { readonly lives: number; readonly leads: number } => {
  const leads = Math.max(3, Math.min(10, Math.round(gap * 0.3)));
  return { lives: Math.max(2, Math.round(leads / 2)), leads };
};

/** Returns the lanes to label, skipping some when they are crowded. */
export const labelledLanes = ({ ids, gap }: LifelinePositions): readonly NodeId[] => {
  const every = gap === 0 ? 1 : Math.ceil(LABEL_HEIGHT / gap);
  return ids.filter((_, place) => place % every === 0);
};
