import type { NodeId } from '../../../../sim/data/identifiers.ts';
import { type FontMetrics, measureText } from '../../../../text/text-width.ts';
import type { EventFlag } from '../flags.ts';
import { type LifelinePositions, lifelinePositionsFor } from '../lanes.ts';
import { isDense, type PlotColours, type SpaceTimePlot } from '../shapes.ts';
import { microsToX } from '../time-scale.ts';

/** The theme's colours, each as `#rrggbb`, so that every program can read the picture. */
export interface PictureColours extends PlotColours {
  readonly caution: string;
  readonly good: string;
}

/** The time range and run data of an exported image. */
export interface DiagramPicture extends SpaceTimePlot {
  readonly title: string;
  /** The current time. Later events are dimmed. */
  readonly nowMicros: number;
  /** The end of the simulated time. */
  readonly untilMicros: number;
  /** Cuts and timestamps, as SVG markup. */
  readonly overlay?: string;
  readonly flags: readonly EventFlag[];
  /** The protocol's word for an epoch, such as "term", "view" or "ballot". */
  readonly epochWord: string;
  /** Returns the protocol's name for the role of an event's node after the event, or null. */
  readonly roleAfter: (event: number) => string | null;
  readonly colours: PictureColours;
}

/** The lifeline spacing in pixels for few nodes, and for many, which must fit in `MAX_HEIGHT`. */
const WIDE_GAP = 36;
const NARROW_GAP = 15;
const FEW_NODES = 12;
const MAX_HEIGHT = 1_600;
const AROUND_LANES = 20;

/** Lays out an exported image's lanes, independently of their height on the page. */
export const pictureLanes = (ids: readonly NodeId[]): LifelinePositions => {
  const gap = ids.length <= FEW_NODES ? WIDE_GAP : NARROW_GAP;
  return lifelinePositionsFor(
    ids,
    Math.min(MAX_HEIGHT, AROUND_LANES + gap * Math.max(1, ids.length - 1)),
  );
};

/** The maximum character width in ems, allowing for fallback fonts. */
const WIDEST_FONT: FontMetrics = { size: 1, widthOf: () => 0.6 };
const WIDEST_BOLD_FONT: FontMetrics = { size: 1, widthOf: () => 0.66 };

/** Estimates a text's width in pixels, erring on the wide side. */
export const textWidth = (text: string, size = 12, isBold = false): number =>
  measureText(text, size, isBold ? WIDEST_BOLD_FONT : WIDEST_FONT);

/** Returns the picture's mapping from time to x in pixels. */
export const timeToXMapperOf =
  ({ window, width }: Pick<DiagramPicture, 'window' | 'width'>) =>
  (micros: number): number =>
    microsToX(window, width, micros);

/** Whether there are too many messages to draw individually. */
export const isDensityPlot = ({ history, window, width }: DiagramPicture): boolean =>
  isDense(history, { window, width });
