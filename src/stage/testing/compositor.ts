/* Stands in for a browser's compositor, which keeps playing what it was last given. */
import { readClock } from '../../runtime/clock.ts';

interface Played {
  readonly keyframes: readonly { readonly offset: number; readonly transform: string }[];
  readonly duration: number;
  startTime: number;
}

/** The first number of a transform, which is a translation's x or a rotation's angle. Null if nothing is visible. */
const readValue = (transform: string): number | null => {
  const [, value] = /^(?:translate|rotate)\((-?[\d.]+)/.exec(transform) ?? [];
  return value === undefined ? null : Number(value);
};

const valueAt = ({ duration, keyframes, startTime }: Played, millis: number): number | null => {
  const share = Math.max(0, Math.min(1, (millis - startTime) / duration));
  const [from, to = from] = keyframes.slice(
    keyframes.findLastIndex((each) => each.offset <= share),
  );
  if (from === undefined || to === undefined) throw new Error('No keyframe has the offset 0.');
  const [first, last] = [readValue(from.transform), readValue(to.transform)];
  if (first === null || last === null) return first;
  return first + ((share - from.offset) / (to.offset - from.offset || 1)) * (last - first);
};

/** An element that a mover can move. */
export class FakeAnimatedElement {
  readonly style = { transform: '' };
  /** The number of animations that it has been given. */
  animationCount = 0;
  readonly ownerDocument: { readonly timeline: { readonly currentTime: number } };
  #played: Played | null = null;

  /** Its animations' timeline shows the time of the last frame, by default the page's clock. */
  constructor(readFrameMillis: () => number = readClock) {
    const timeline = {
      get currentTime() {
        return readFrameMillis();
      },
    };
    this.ownerDocument = { timeline };
  }

  /** This mark, for code that takes a real element. */
  get element(): SVGElement {
    return this as unknown as SVGElement; // a mover uses only these members
  }

  get isAnimated(): boolean {
    return this.#played !== null;
  }

  animate(keyframes: Played['keyframes'], { duration }: Pick<Played, 'duration'>): Played {
    const cancel = (): void => {
      this.#played = null;
    };
    const played = { keyframes, duration, startTime: 0, cancel };
    this.animationCount++;
    this.#played = played;
    return played;
  }

  /** Returns what the screen shows at each real time if it gets this mark as it is now. */
  commit(): (millis: number) => number | null {
    const [played, { transform }] = [this.#played, this.style];
    return (millis) => (played ? valueAt(played, millis) : readValue(transform));
  }
}
