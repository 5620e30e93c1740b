import type { MessageTable } from '../../../session/history/message-table.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';

/**
 * Message counts over a time range, for `columns` equal intervals and each gap between adjacent
 * lanes. Both arrays are in column-major order. `epochs` holds the epoch of the last message in
 * each cell, or NaN.
 */
export interface MessageDensityGrid {
  readonly columns: number;
  readonly spaces: number;
  readonly counts: Float32Array;
  readonly epochs: Float64Array;
}

/** The maximum number of messages scanned. Larger sets are sampled at a fixed stride. */
const MAX_SCANNED = 120_000;

/**
 * Counts the messages that are sent in each interval and cross each gap between adjacent lanes.
 * `laneOf` returns a node's lane index from the top, or -1 if it is hidden. Times are in
 * microseconds.
 */
export const messageDensity = (
  messages: MessageTable,
  laneOf: (id: NodeId) => number,
  laneCount: number,
  fromMicros: number,
  toMicros: number,
  columns: number,
): MessageDensityGrid => {
  const spaces = Math.max(0, laneCount - 1);
  const counts = new Float32Array(columns * spaces);
  const epochs = new Float64Array(columns * spaces).fill(Number.NaN);
  const lanes = messages.nodes.map(laneOf);
  const stride = Math.max(1, Math.ceil(messages.countWithin(fromMicros, toMicros) / MAX_SCANNED));
  const columnsPerMicro = columns / (toMicros - fromMicros);
  messages.visit(
    fromMicros,
    toMicros,
    (_row, from, to, sent, _end, _arrives, epoch) => {
      const one = lanes[from] ?? -1;
      const other = lanes[to] ?? -1;
      if (one < 0 || other < 0) return;
      const column = Math.floor((sent - fromMicros) * columnsPerMicro);
      if (column < 0 || column >= columns) return;
      const last = Math.max(one, other);
      for (let space = Math.min(one, other); space < last; space++) {
        const place = column * spaces + space;
        counts[place] = (counts[place] ?? 0) + stride;
        epochs[place] = epoch;
      }
    },
    { stride },
  );
  return { columns, spaces, counts, epochs };
};

/** Returns a density cell's opacity, given its count and the largest count. */
export const densityOpacity = (count: number, most: number): number =>
  count <= 0 ? 0 : 0.08 + 0.4 * Math.sqrt(count / most);
