import { messageColour } from '../../kit/figures/colours.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import type { MessageFamily } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import { cssColour, EMPTY_PALETTE } from '../../ui/epoch.ts';
import type { MessageLane, Point } from '../layout/geometry.ts';
import { laneX, laneY } from '../links/lanes.ts';
import { laneProgress } from './progress.ts';

/**
 * The small outline of each message family, as path commands relative to the message's position.
 */
const OUTLINES: Readonly<Record<MessageFamily, string>> = {
  data: 'm-5-4.5h10v9h-10z',
  heartbeat: 'm-2.5-2.5h5v5h-5z',
  vote: 'm0-6l6 6l-6 6l-6-6z',
  acknowledgement: 'm-3.5 0l2-3h3l2 3l-2 3h-3z',
  commit: 'm0-5.5l5.5 10h-11z',
  refusal: 'm-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0zm1.5 3l5-6',
  client: 'm-6.5-4.5h13v9h-13z',
};

const HOLLOW: ReadonlySet<MessageFamily> = new Set(['acknowledgement', 'refusal', 'client']);

/** A message's lane and the fraction of it at which the link is cut. */
export interface MessageRoute {
  readonly lane: MessageLane;
  readonly cutShare: number;
}

interface Member {
  readonly message: MessageInFlight;
  kind: Kind;
  guide: MessageRoute;
  generation: number;
}

/** One path element, which draws all messages with the same family, colour and fading. */
interface Kind {
  readonly element: SVGPathElement;
  readonly outline: string;
  readonly isFaded: boolean;
  path: string;
}

/** Draws many messages as one SVG path per family and colour, which is far cheaper than an element each. */
export class BatchedMessageRenderer {
  palette = EMPTY_PALETTE;
  readonly #layer: SVGGElement;
  readonly #makePath: (isHollow: boolean, isFaded: boolean) => SVGPathElement;
  readonly #kinds = new Map<string, Kind>();
  readonly #members = new Map<MessageInFlight, Member>();
  #generation = 0;

  /** `makePath` creates a path styled as filled or hollow, and highlighted or faded. */
  constructor(
    layer: SVGGElement,
    makePath: (isHollow: boolean, isFaded: boolean) => SVGPathElement,
  ) {
    this.#layer = layer;
    this.#makePath = makePath;
  }

  /**
   * Sets the batched messages and which are faded. Routes are requested for new messages, or for
   * all if the layout has `moved`.
   */
  show(
    messages: readonly MessageInFlight[],
    protocol: Protocol,
    guideOf: (message: MessageInFlight) => MessageRoute,
    moved: boolean,
    isFaded: (message: MessageInFlight) => boolean,
  ): void {
    if (messages.length === 0 && this.#members.size === 0) return;
    this.#generation++;
    for (const message of messages) {
      let member = this.#members.get(message);
      if (member === undefined) {
        member = {
          message,
          kind: this.#kindOf(message, protocol, isFaded(message)),
          guide: guideOf(message),
          generation: 0,
        };
        this.#members.set(message, member);
      } else {
        if (moved) member.guide = guideOf(message);
        if (member.kind.isFaded !== isFaded(message)) {
          member.kind = this.#kindOf(message, protocol, isFaded(message));
        }
      }
      member.generation = this.#generation;
    }
    for (const [message, { generation }] of this.#members) {
      if (generation !== this.#generation) this.#members.delete(message);
    }
  }

  /** Moves all messages to their positions at a time. */
  draw(micros: number): void {
    const paths = new Map<Kind, string>();
    for (const { message, kind, guide } of this.#members.values()) {
      const share = laneProgress(message, micros, guide.cutShare);
      const x = Math.round(laneX(guide.lane, share) * 10) / 10;
      const y = Math.round(laneY(guide.lane, share) * 10) / 10;
      paths.set(kind, `${paths.get(kind) ?? ''}M${x} ${y}${kind.outline}`);
    }
    for (const kind of this.#kinds.values()) {
      const path = paths.get(kind) ?? '';
      if (path === kind.path) continue;
      kind.path = path;
      kind.element.setAttribute('d', path);
    }
  }

  /** Returns a message's position, or null if it is not in the batch. */
  placeOf(id: MessageId, micros: number): Point | null {
    for (const { message, guide } of this.#members.values()) {
      if (messageIdOf(message) === id) return placeOn(message, guide, micros);
    }
    return null;
  }

  /** Returns the batched message nearest to a point within `reach` pixels, or null. */
  messageAt(point: Point, micros: number, reach: number): MessageId | null {
    let nearest: MessageInFlight | null = null;
    let least = reach;
    for (const { message, guide } of this.#members.values()) {
      const { x, y } = placeOn(message, guide, micros);
      const far = Math.hypot(x - point.x, y - point.y);
      if (far > least) continue;
      least = far;
      nearest = message;
    }
    return nearest === null ? null : messageIdOf(nearest);
  }

  #kindOf(message: MessageInFlight, protocol: Protocol, isFaded: boolean): Kind {
    const description = protocol.describeMessage(message.message);
    const { family } = description;
    const colour = cssColour(messageColour(description), this.palette);
    const key = `${family} ${colour} ${isFaded}`;
    const known = this.#kinds.get(key);
    if (known !== undefined) return known;
    const element = this.#makePath(HOLLOW.has(family), isFaded);
    element.style.color = colour;
    this.#layer.append(element);
    const kind = { element, outline: OUTLINES[family], isFaded, path: '' };
    this.#kinds.set(key, kind);
    return kind;
  }
}

const placeOn = (
  message: MessageInFlight,
  { lane, cutShare }: MessageRoute,
  micros: number,
): Point => {
  const share = laneProgress(message, micros, cutShare);
  return { x: laneX(lane, share), y: laneY(lane, share) };
};
