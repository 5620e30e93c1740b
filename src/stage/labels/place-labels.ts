import { clamp } from '../../sim/data/arithmetic.ts';
import {
  type Box,
  boxesOverlap,
  distance,
  type MessageLane,
  type Point,
  type Size,
} from '../layout/geometry.ts';
import { laneX, laneY } from '../links/lanes.ts';
import { PILL_HEIGHT, pillBox } from './pill-box.ts';

/**
 * The fractions of a message's path at which to try its label, best first. `OFFSETS` then tries positions beside the
 * path. A label near the far end would seem to belong to the receiver.
 */
const FRACTIONS: readonly number[] = [0.5, 0.42, 0.34, 0.58, 0.26, 0.66, 0.18, 0.74, 0.82];
const OFFSETS: readonly (readonly [widths: number, heights: number])[] = [
  [0, 0],
  [0, -0.6],
  [0, 0.6],
  [0.25, 0],
  [-0.25, 0],
  [0.48, 0],
  [-0.48, 0],
  [0, -1.3],
  [0, 1.3],
  [0.65, 0],
  [-0.65, 0],
  [0, -2.1],
  [0, 2.1],
  [0.85, 0],
  [-0.85, 0],
];

/** A message that needs a label. */
export interface MessageLabelRequest {
  readonly text: string;
  readonly lane: MessageLane;
  /** The box of the message's own symbol while the run is paused. The label must not cover it. */
  readonly shape?: Box | undefined;
  /** The label's previous centre, which it keeps while that position is free. */
  readonly previous?: Point | undefined;
}

/** Returns the centre of each label that fits without covering anything. Each text is placed once. */
export const placeLabels = <Request extends MessageLabelRequest>(
  requests: readonly Request[],
  obstacles: readonly Box[],
  stage: Size,
): ReadonlyMap<Request, Point> => {
  const placed = new Map<Request, Point>();
  const taken = [...obstacles];
  const waiting = new Map(requests.map(({ text }) => [text, pillBox({ x: 0, y: 0 }, text).right]));
  // The last obstacle that blocked a position, which is tested first. Neighbouring positions mostly fail on the same
  // obstacle, and a large cluster has hundreds.
  let blocker: Box | undefined;
  const tryAt = (request: Request, { x, y }: Point): void => {
    const half = waiting.get(request.text);
    if (half === undefined) return;
    const box = {
      left: x - half,
      right: x + half,
      top: y - PILL_HEIGHT / 2,
      bottom: y + PILL_HEIGHT / 2,
    };
    if (request.shape !== undefined && boxesOverlap(box, request.shape)) return;
    if (blocker !== undefined && boxesOverlap(box, blocker)) return;
    blocker = taken.find((other) => boxesOverlap(box, other));
    if (blocker !== undefined) return;
    placed.set(request, { x, y });
    waiting.delete(request.text);
    taken.push({ ...box, top: box.top - 2, bottom: box.bottom + 2 });
  };
  const tryPlacing = (
    request: Request,
    fraction: number,
    [widths, heights]: readonly [number, number],
  ): void => {
    const half = waiting.get(request.text);
    if (half === undefined) return;
    const x = laneX(request.lane, fraction) + 2 * half * widths;
    const y = laneY(request.lane, fraction) + PILL_HEIGHT * heights;
    tryAt(request, {
      x: clamp(x, half, stage.width - half),
      y: clamp(y, PILL_HEIGHT, stage.height - PILL_HEIGHT),
    });
  };
  for (const request of requests) if (request.previous) tryAt(request, request.previous);
  for (const text of waiting.keys()) {
    // Prefer an arrow that has no label yet, because two labels on one arrow would read as one message.
    const isLabelled = ({ lane }: Request): boolean =>
      [...placed.keys()].some((other) => distance(other.lane.end, lane.end) === 0);
    const fan = requests
      .filter((request) => request.text === text)
      .sort((a, b) => Number(isLabelled(a)) - Number(isLabelled(b)));
    for (const offset of OFFSETS) {
      if (!waiting.has(text)) break;
      for (const request of fan)
        for (const fraction of FRACTIONS) tryPlacing(request, fraction, offset);
    }
  }
  return placed;
};

/**
 * Places labels clear of `obstacles`. If a label has no room, tries again with `tightObstacles`, which leave free the
 * room that nodes reserve but do not fill. If a refusal's label still has no room, tries once more with each refusal
 * shortened to its reason.
 */
export const placeLabelsWithRetry = <
  Request extends MessageLabelRequest & { readonly reason?: string | undefined },
>(
  requests: readonly Request[],
  obstacles: readonly Box[],
  tightObstacles: readonly Box[] | null,
  stage: Size,
): { readonly requests: readonly Request[]; readonly centres: ReadonlyMap<Request, Point> } => {
  const roomy = placeLabels(requests, obstacles, stage);
  if (tightObstacles === null || roomy.size === new Set(requests.map(({ text }) => text)).size)
    return { requests, centres: roomy };
  const centres = placeLabels(requests, tightObstacles, stage);
  const placed = [...centres.keys()].map(({ text }) => text);
  if (requests.every(({ reason, text }) => !reason || placed.includes(text)))
    return { requests, centres };
  const brief = requests
    .map((request) => ({ ...request, text: request.reason ?? request.text }))
    .sort((one, other) => Number(!one.reason) - Number(!other.reason));
  return { requests: brief, centres: placeLabels(brief, tightObstacles, stage) };
};
