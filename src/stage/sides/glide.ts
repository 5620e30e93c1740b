import type { NodeId } from '../../sim/data/identifiers.ts';
import { translate } from '../../ui/svg-translate.ts';
import { distance, interpolate, type Lane, ORIGIN, type Point } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';

/** The real time that a glide takes. */
export const GLIDE_MILLIS = 450;

/** The moments of a glide that the compositor is given. */
const SHARES = Array.from({ length: 11 }, (_, step) => step / 10);

const ease = (share: number): number => share * share * (3 - 2 * share);

/** Whether any node stands elsewhere in the second layout. */
export const movesNodes = (from: StageLayout, { points }: StageLayout): boolean =>
  [...points].some(([id, to]) => distance(from.points.get(id) ?? to, to) > 1);

/** Returns the layout on the way from one to another, in the units of the second. */
export const layoutBetween = (from: StageLayout, to: StageLayout, share: number): StageLayout => {
  if (share >= 1) return to;
  const { clients, docks, isBoxed, metrics, size } = to;
  // Boxes and the ring can have different scales.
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
  return { clients, docks, isBoxed, metrics: { ...metrics, radius }, size, points };
};

const angleOf = ({ start, end }: Lane): number => Math.atan2(end.y - start.y, end.x - start.x);

/** Where a glide begins. */
export interface GlideStart {
  readonly from: StageLayout;
  /** The layout that gives the nodes their forms. Laying those out anew would delay the first frame, so it waits for the end. */
  readonly forms: StageLayout;
}

/**
 * One glide of a scene, which is already drawn at its goal. Each element that joins it is taken there by the
 * compositor, in step with the others, however late it joins.
 */
export class Glide {
  readonly start: GlideStart;
  readonly to: StageLayout;
  readonly #layouts: readonly StageLayout[];
  readonly #animations = new Map<Element, Animation>();
  /** Keeps the time, and moves nothing. */
  #pacer: Animation | null;

  /** A glide whose goal has changed on the way keeps the time of the `earlier` one. */
  constructor(start: GlideStart, to: StageLayout, earlier?: Glide | null) {
    this.start = start;
    this.to = to;
    this.#layouts = SHARES.map((share) => layoutBetween(start.from, to, share));
    this.#pacer = earlier ? earlier.#pacer : null;
  }

  /** The share of its time that has passed. */
  get share(): number {
    return Math.min(1, Number(this.#pacer?.currentTime ?? 0) / GLIDE_MILLIS);
  }

  /** The layout that the glide has reached. */
  get layout(): StageLayout {
    return layoutBetween(this.start.from, this.to, this.share);
  }

  /** Moves the nodes of a scene, and calls back at the end. */
  play(scene: Element, onEnd: () => void): void {
    for (const id of this.to.points.keys())
      this.#moveNode(scene.querySelector(`[data-node="${id}"]`), id);
    this.#pacer ??= scene.animate(null, GLIDE_MILLIS);
    this.#pacer.onfinish = onEnd;
    if (this.share === 1) onEnd();
  }

  /** Moves an element by the way that its place takes. `eased` runs from 0 to 1, and `own` is the element's transform. */
  shift(element: Element, placeIn: (layout: StageLayout, eased: number) => Point, own = ''): void {
    const last = placeIn(this.to, 1);
    this.#animate(element, (layout, step) => {
      const { x, y } = placeIn(layout, ease(SHARES[step] ?? 1));
      return `${translate(x - last.x, y - last.y)} ${own}`;
    });
  }

  /** Lays a drawn line on its place in each layout. Its length changes, but not its width. */
  stretch(element: Element, lineIn: (layout: StageLayout) => Lane): void {
    const drawn = lineIn(this.to);
    const length = Math.max(1, distance(drawn.start, drawn.end));
    const undo = `rotate(${-angleOf(drawn)}rad) ${translate(-drawn.start.x, -drawn.start.y)}`;
    let angle = 0;
    this.#animate(element, (layout) => {
      const line = lineIn(layout);
      const { start, end } = line;
      // The nearest equivalent angle, or the line would spin.
      angle = angleOf(line) + 2 * Math.PI * Math.round((angle - angleOf(line)) / (2 * Math.PI));
      return `${translate(start.x, start.y)} rotate(${angle}rad) scaleX(${distance(start, end) / length}) ${undo}`;
    });
  }

  /** Leaves every element where it is drawn. */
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
      { duration: GLIDE_MILLIS, fill: 'both' },
    );
    // Until the first frame is on the screen, there is no start time, and all wait for the same one.
    const startTime = this.#pacer?.startTime ?? null;
    if (startTime !== null) animation.startTime = startTime;
    this.#animations.set(element, animation);
  }
}
