import type { MessageDiagram } from '../../../course/diagrams/diagram.ts';
import type { Spot } from '../../../course/diagrams/edits.ts';
import type { EventGeometry } from '../../../figures/events.ts';
import { clamp } from '../../../sim/data/arithmetic.ts';
import type { EventDiagram } from '../../../sim/protocol/figure.ts';

/** Half the width of an event's button. */
const REACH = 15;

/** The button of an event or of a gap between events. */
export interface EventOrGapButton extends Spot {
  readonly event: string | null;
  readonly label: string;
  readonly left: number;
  readonly width: number;
  readonly y: number;
}

/** Lists the buttons that cover each process's line, from left to right. */
export const eventAndGapButtons = (
  { lifelines, events }: EventDiagram,
  { centres, left, width, yOf }: EventGeometry,
): readonly EventOrGapButton[] =>
  lifelines.flatMap(({ label }, processIndex) => {
    const own = events.flatMap(({ lifeline, name }, index) =>
      lifeline === processIndex ? { name, x: centres[index]?.x ?? 0 } : [],
    );
    const edges = [left, ...own.flatMap(({ x }) => [x - REACH, x + REACH]), width];
    return edges.slice(1).map((right, slot) => {
      const start = edges[slot] ?? left;
      const event = slot % 2 === 1 ? (own[slot >> 1]?.name ?? null) : null;
      const before = own[(slot >> 1) - 1];
      return {
        processIndex,
        slot,
        event,
        label:
          event === null
            ? `New event at ${label}, ${before ? `after ${before.name}` : 'at the start'}`
            : `Event ${event} at ${label}`,
        left: start,
        width: right - start,
        y: yOf(processIndex),
      };
    });
  });

/**
 * Returns the nearest spot that exists in the diagram. A spot is an event, or a gap between events, on a process's
 * line.
 */
export const clampDiagramCursor = ({ processes }: MessageDiagram, spot: Spot): Spot => {
  const processIndex = clamp(spot.processIndex, 0, processes.length - 1);
  return {
    processIndex,
    slot: clamp(spot.slot, 0, 2 * (processes[processIndex]?.events.length ?? 0)),
  };
};

/** Returns where a navigation key leads, before clamping, or undefined for any other key. */
export const diagramCursorAfterKey = (
  { processIndex, slot }: Spot,
  key: string,
): Spot | undefined =>
  ({
    ArrowLeft: { processIndex, slot: slot - 1 },
    ArrowRight: { processIndex, slot: slot + 1 },
    ArrowUp: { processIndex: processIndex - 1, slot },
    ArrowDown: { processIndex: processIndex + 1, slot },
    Home: { processIndex, slot: 0 },
    End: { processIndex, slot: Infinity },
  })[key];
