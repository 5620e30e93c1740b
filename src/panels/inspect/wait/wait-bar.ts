import { INK, label, path, type Shape, SOFT } from '../../../figures/shapes.ts';
import { FONT, textWidth } from '../../../figures/text.ts';
import { formatWaitDuration } from '../../../narration/results.ts';
import {
  describeCriticalPathStep,
  type RequestWaitBreakdown,
  roundStepDurations,
  type StepWithRoundedDuration,
  type WaitCategory,
} from '../../../narration/waits.ts';
import type { Micros } from '../../../sim/data/time.ts';
import { cssColour } from '../../../ui/epoch.ts';

export const BAR_HEIGHT = 18;
/**
 * The narrowest disk write or queueing step that gets its own segment of the bar. A narrower one is drawn as a small
 * notch in the surrounding segment, so that a round trip keeps a single number.
 */
const MIN_SEGMENT_WIDTH = 14;
const NOTCH_HEIGHT = 3;

/** Returns the fill of one part of a wait, in the bar and in its legend. */
export const waitPartFill = (
  kind: WaitCategory,
  colour: string,
): { readonly colour: string; readonly opacity: number } =>
  ({
    client: { colour, opacity: 0.18 },
    servers: { colour, opacity: 0.44 },
    disk: { colour: SOFT, opacity: 0.55 },
    queued: { colour: cssColour('bad'), opacity: 0.3 },
    timer: { colour: 'var(--conflict)', opacity: 0.4 },
    other: { colour: SOFT, opacity: 0.2 },
  })[kind];

/** Draws the bar that divides a request's wait into parts, aligned with the time axis of the diagram below it. */
export const drawWaitBar = (
  wait: RequestWaitBreakdown,
  xOf: (atMicros: Micros) => number,
  colour: string,
): readonly Shape[] => {
  const widthOf = ({ fromMicros, toMicros }: StepWithRoundedDuration): number =>
    xOf(toMicros) - xOf(fromMicros);
  const fill = (step: StepWithRoundedDuration, height: number, tip: string): Shape => {
    const paint = waitPartFill(step.kind, colour);
    const width = Math.max(1, widthOf(step));
    const outline = `M${xOf(step.fromMicros)} ${BAR_HEIGHT}h${width}v${-height}h${-width}Z`;
    return path(outline, paint.colour, { strokeWidth: 0, fillOpacity: paint.opacity, tip });
  };
  const segments: (StepWithRoundedDuration & { readonly tip: string })[] = [];
  const notches: Shape[] = [];
  for (const step of roundStepDurations(wait)) {
    const last = segments.at(-1);
    const { kind, micros, toMicros } = step;
    const tip = describeCriticalPathStep(wait, step);
    if (last && (kind === 'disk' || kind === 'queued') && widthOf(step) < MIN_SEGMENT_WIDTH) {
      segments[segments.length - 1] = { ...last, toMicros };
      notches.push(fill(step, NOTCH_HEIGHT, tip));
    } else if (last?.kind === kind && kind !== 'timer')
      segments[segments.length - 1] = {
        ...last,
        toMicros,
        micros: last.micros + micros,
        tip: `${last.tip}; ${tip}`,
      };
    else segments.push({ ...step, tip });
  }
  const numbers = segments.flatMap((segment) => {
    const { fromMicros, micros, tip } = segment;
    const text = [formatWaitDuration(micros), `${micros / 1_000}`].find(
      (each) => micros > 0 && textWidth(each, FONT.small) + 4 <= widthOf(segment),
    );
    const x = xOf(fromMicros) + widthOf(segment) / 2;
    return text ? label(text, x, BAR_HEIGHT / 2, { colour: INK, isBold: true, tip }) : [];
  });
  return [
    ...segments.map((segment) => fill(segment, BAR_HEIGHT, segment.tip)),
    ...notches,
    ...numbers,
  ];
};
