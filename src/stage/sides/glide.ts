import type { NodeId } from '../../sim/data/identifiers.ts';
import { translate } from '../../ui/svg-translate.ts';
import { distance, interpolate, type MessageLane, ORIGIN, type Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';

/** The real time that a glide (the animation of the nodes from one layout to another) takes. */
export const LAYOUT_TRANSITION_MILLIS = 450;

/** The keyframes of a glide, as fractions of its duration. */
const SHARES = Array.from({ length: 11 }, (_, step) => step / 10);

const ease = (share: number): number => share * share * (3 - 2 * share);

/** Returns whether any node has a different position in the second layout. */
export const doNodesMoveBetween = (from: StageLayout, { points }: StageLayout): boolean =>
  [...points].some(([id, to]) => distance(from.points.get(id) ?? to, to) > 1);

/** Returns the layout at a fraction of the way from one layout to another, in the units of the second. */
export const interpolateLayout = (
  from: StageLayout,
  to: StageLayout,
  share: number,
): StageLayout => {
  if (share >= 1) return to;
  const { clients, rowSlots, isBoxed, metrics, size } = to;
  // The two layouts can have different scales, as when one has region boxes and the other a ring.
  const zoom = size.width / from.size.width;
  const points = new Map(
    [...to.points].map(([id, point]) => {
      const before = from.points.get(id);
      return [
        id,
        before ? interpolate(interpolate(ORIGIN, before, zoom), point, ease(share)) : point,
      ];
    }),
  );
  const first = zoom * from.metrics.radius;
  const radius = first + ease(share) * (metrics.radius - first);
  return { clients, rowSlots, isBoxed, metrics: { ...metrics, radius }, size, points };
};

const angleOf = ({ start, end }: MessageLane): number =>
  Math.atan2(end.y - start.y, end.x - start.x);

/** Where a glide begins. */
export interface LayoutTransitionStart {
  readonly from: StageLayout;
  /**
   * The layout that gives the nodes their sizes and level of detail during the glide. Laying those out anew would delay
   * the first frame, so they change only at the end.
   */
  readonly forms: StageLayout;
}

/**
 * One animation of a scene to a new layout. The scene is already rendered in that layout, and the compositor moves each
 * registered element there from its old position. All elements stay in step, however late they are registered.
 */
export class LayoutTransition {
  readonly start: LayoutTransitionStart;
  readonly to: StageLayout;
  readonly #layouts: readonly StageLayout[];
  readonly #animations = new Map<Element, Animation>();
  /** An empty animation that serves as the glide's clock. */
  #pacer: Animation | null;

  /**
   * If the target layout changes during a glide, pass that glide as `earlier`, so that the new one continues its clock.
   */
  constructor(start: LayoutTransitionStart, to: StageLayout, earlier?: LayoutTransition | null) {
    this.start = start;
    this.to = to;
    this.#layouts = SHARES.map((share) => interpolateLayout(start.from, to, share));
    this.#pacer = earlier ? earlier.#pacer : null;
  }

  /** The fraction of the glide's duration that has passed. */
  get share(): number {
    return Math.min(1, Number(this.#pacer?.currentTime ?? 0) / LAYOUT_TRANSITION_MILLIS);
  }

  /** The layout that the glide has reached. */
  get layout(): StageLayout {
    return interpolateLayout(this.start.from, this.to, this.share);
  }

  /** Moves the nodes of a scene, and calls back at the end. */
  play(scene: Element, onEnd: () => void): void {
    for (const id of this.to.points.keys())
      this.#moveNode(scene.querySelector(`[data-node="${id}"]`), id);
    this.#pacer ??= scene.animate(null, LAYOUT_TRANSITION_MILLIS);
    this.#pacer.onfinish = onEnd;
    if (this.share === 1) onEnd();
  }

  /**
   * Moves an element along the positions that `placeIn` gives for the intermediate layouts. `eased` runs from 0 to 1,
   * and `own` is the element's existing transform.
   */
  shift(element: Element, placeIn: (layout: StageLayout, eased: number) => Point, own = ''): void {
    const last = placeIn(this.to, 1);
    this.#animate(element, (layout, step) => {
      const { x, y } = placeIn(layout, ease(SHARES[step] ?? 1));
      return `${translate(x - last.x, y - last.y)} ${own}`;
    });
  }

  /**
   * Moves, rotates and stretches a drawn line to match `lineIn` for each intermediate layout. Its length changes, but
   * not its width.
   */
  stretch(element: Element, lineIn: (layout: StageLayout) => MessageLane): void {
    const drawn = lineIn(this.to);
    const length = Math.max(1, distance(drawn.start, drawn.end));
    const undo = `rotate(${-angleOf(drawn)}rad) ${translate(-drawn.start.x, -drawn.start.y)}`;
    let angle = 0;
    this.#animate(element, (layout) => {
      const line = lineIn(layout);
      const { start, end } = line;
      // Use the equivalent angle nearest to the previous keyframe's, or the line would spin.
      angle = angleOf(line) + 2 * Math.PI * Math.round((angle - angleOf(line)) / (2 * Math.PI));
      return `${translate(start.x, start.y)} rotate(${angle}rad) scaleX(${distance(start, end) / length}) ${undo}`;
    });
  }

  /** Cancels all animations, which leaves every element at its rendered position. */
  cancel(): void {
    for (const animation of this.#animations.values()) animation.cancel();
    this.#animations.clear();
  }

  #moveNode(element: Element | null, id: NodeId): void {
    const { clients, metrics } = this.start.forms;
    if (element === null) return;
    this.#animate(element, (layout) => {
      const { x, y } = layout.points.get(id) ?? ORIGIN;
      return `${translate(x, y)} scale(${clients.has(id) ? 1 : layout.metrics.radius / metrics.radius})`;
    });
  }

  #animate(element: Element, transformIn: (layout: StageLayout, step: number) => string): void {
    this.#animations.get(element)?.cancel();
    const animation = element.animate(
      { transform: this.#layouts.map(transformIn) },
      { duration: LAYOUT_TRANSITION_MILLIS, fill: 'both' },
    );
    // Synchronise with the glide's clock. It has no start time until the first frame is on the screen, and until then
    // all animations wait for that same frame.
    const startTime = this.#pacer?.startTime ?? null;
    if (startTime !== null) animation.startTime = startTime;
    this.#animations.set(element, animation);
  }
}
