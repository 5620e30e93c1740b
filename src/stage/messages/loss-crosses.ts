import { fractionTravelled, type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import { translate } from '../../ui/svg-translate.ts';
import { laneBetween, pointOnLane } from '../links/lanes.ts';
import type { RecentlyLostMessage } from '../stage-view.ts';
import type { MessageRouteLayout } from './message-track.ts';
import { lostMessageOpacity } from './progress.ts';

interface Cross {
  readonly element: SVGElement;
  loss: RecentlyLostMessage | null;
  ways: MessageRouteLayout | null;
}

/** Draws the crosses of lost messages with pooled elements. */
export class LostMessageCrosses {
  readonly #makeElement: () => SVGElement;
  readonly #crosses: Cross[] = [];

  /** `makeElement` adds a cross to the stage. */
  constructor(makeElement: () => SVGElement) {
    this.#makeElement = makeElement;
  }

  /** Places a cross for each loss, and hides the unused elements. */
  show(
    losses: readonly RecentlyLostMessage[],
    ways: MessageRouteLayout,
    isFaded: (message: MessageInFlight) => boolean,
  ): void {
    while (this.#crosses.length < losses.length)
      this.#crosses.push({ element: this.#makeElement(), loss: null, ways: null });
    for (const [index, cross] of this.#crosses.entries()) {
      const loss = losses[index] ?? null;
      if (loss) cross.element.toggleAttribute('data-faded', isFaded(loss.message));
      if (loss === cross.loss && ways === cross.ways) continue;
      Object.assign(cross, { loss, ways });
      cross.element.style.display = loss ? '' : 'none';
      if (loss) place(cross.element, loss, ways);
    }
  }

  /** Sets each cross's opacity for a virtual time. */
  draw(micros: number): void {
    for (const { element, loss } of this.#crosses)
      if (loss)
        element.style.strokeOpacity = String(
          Math.round(lostMessageOpacity(loss.atMicros, micros) * 50) / 50,
        );
  }
}

const place = (
  element: SVGElement,
  loss: RecentlyLostMessage,
  { cutShare, glide, layout }: MessageRouteLayout,
): void => {
  const { message, atMicros, atCut } = loss;
  const { from, to } = message;
  const share = atCut ? cutShare(from, to) : fractionTravelled(message, atMicros);
  const { x, y } = pointOnLane(laneBetween(layout, from, to), share);
  element.setAttribute('data-loss', messageIdOf(message));
  element.style.transform = translate(x, y);
  glide?.shift(element, (each) => pointOnLane(laneBetween(each, from, to), share), translate(x, y));
};
