import type { FigurePoint, FigureSize } from '../../../figures/shapes.ts';

/**
 * The grid of slots in a state's box, where tokens show which servers are in that state. A server has the same slot in
 * every state.
 */
export interface TokenSlots extends FigureSize {
  readonly columns: number;
  readonly pitch: number;
  /** True if tokens show their servers' names. Otherwise they are dots, and each state shows how many it contains. */
  readonly isNamed: boolean;
}

const MAX_NAMED = 9;
const NAMED_PITCH = 27;
const MAX_DOT_PITCH = 15;
/** The total area shared by the dots of a large cluster, which determines their spacing. */
const DOTS_AREA = 4_900;

/** Arranges `count` slots in a wide strip or, if `isBlock` is set, in a block of half that width. */
export const arrangeTokenSlots = (count: number, isBlock: boolean): TokenSlots => {
  const isNamed = count <= MAX_NAMED;
  const pitch = isNamed ? NAMED_PITCH : Math.min(MAX_DOT_PITCH, Math.sqrt(DOTS_AREA / count));
  const stripColumns = isNamed ? count : 2 * Math.ceil(Math.sqrt(count));
  const columns = Math.max(1, Math.ceil(stripColumns / (isBlock ? 2 : 1)));
  return {
    columns,
    pitch,
    isNamed,
    width: columns * pitch,
    height: Math.ceil(count / columns) * pitch,
  };
};

/** Returns the centre of the slot at `index`, given the upper left corner of the grid of slots. */
export const tokenSlotCentre = (
  { columns, pitch }: TokenSlots,
  corner: FigurePoint,
  index: number,
): FigurePoint => ({
  x: corner.x + ((index % columns) + 0.5) * pitch,
  y: corner.y + (Math.floor(index / columns) + 0.5) * pitch,
});
