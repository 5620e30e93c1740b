import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import { textWidth } from '../labels/text-fit.ts';
import {
  type Box,
  boxAround,
  growBox,
  type Lane,
  overlapArea,
  type Point,
  type Size,
} from '../layout/geometry.ts';
import { pointOn } from '../messages/message-track.ts';

/** The height of a message's button, and the width of one without a name. */
const HEIGHT = 26;
/** The room for its icon and its margins. */
const PADDING = 32;
const MAX_CHARACTERS = 22;
/** With more messages than this, names are shortened and none stands beside its link. */
const MAX_UNCROWDED = 8;

/** A message waits nearer its receiver if there is room, so that a fan is spread out. */
const SHARES = [0.6, 0.5, 0.7, 0.4, 0.8, 0.3, 0.88, 0.2, 0.12];
/** How far a button slides off its link's middle, which still passes through it. */
const SLIDES = [0, 0.5, -0.5, 1, -1];
/** The gaps and angles from its link at which a button may stand aside. */
const GAPS = [14, 26, 40, 56];
const TURNS_DEGREES = [-90, 90, -60, 60, -120, 120];

/** A message that needs a place on its link. */
export interface MessageRequest {
  readonly id: MessageId;
  readonly label: string;
  readonly to: NodeId;
  readonly lane: Lane;
  /** A minor message is the last to get a place, stays on its link and has no name in a crowd. */
  readonly isMinor: boolean;
}

export interface MessagePlace {
  readonly centre: Point;
  readonly box: Box;
  /** The whole label, a short form, or nothing. */
  readonly text: string;
  /** Its point on the link, if it stands aside. Its text then names the receiver. */
  readonly anchor?: Point;
}

/** Returns how much of some boxes a box covers. One that leaves the stage is the worst. */
export const coveredArea = (box: Box, taken: readonly Box[], { height, width }: Size): number =>
  box.left < 0 || box.top < 0 || box.right > width || box.bottom > height
    ? Number.MAX_SAFE_INTEGER
    : taken.reduce((sum, each) => sum + overlapArea(box, each), 0);

/** Lists a label's forms, longest first: `AppendEntries x=1`, `Append… x=1`, `x=1`. What it carries is kept longest. */
const formsOf = (label: string): readonly string[] => {
  const [name = '', ...rest] = label.split(/ |(?=\()/);
  const short = name.length > 9 ? `${name.slice(0, 7)}…` : name;
  const payload = rest.find((each) => /^\w+=\w+$/.test(each));
  return [
    label.length > MAX_CHARACTERS ? `${label.slice(0, MAX_CHARACTERS - 1)}…` : label,
    ...(payload ? [`${short} ${payload}`, payload] : [name, short]),
  ];
};

const halfWidthOf = (text: string): number => (text ? textWidth(text) + PADDING : HEIGHT) / 2;

const placesOnLink = ({ lane }: MessageRequest, text: string): readonly MessagePlace[] => {
  const half = halfWidthOf(text);
  const isSteep = Math.abs(lane.end.y - lane.start.y) > Math.abs(lane.end.x - lane.start.x);
  return SLIDES.flatMap((slide) =>
    SHARES.map((share) => {
      const { x, y } = pointOn(lane, share);
      const centre = isSteep
        ? { x: x + slide * (half - HEIGHT / 3), y }
        : { x, y: y + (slide * HEIGHT) / 2 };
      return { centre, text, box: boxAround(centre, half, HEIGHT / 2) };
    }),
  );
};

const placesAside = ({ lane, to }: MessageRequest, form: string): readonly MessagePlace[] => {
  const text = `${form} to ${to}`;
  const half = halfWidthOf(text);
  return GAPS.flatMap((gap) =>
    [0.5, 0.3, 0.7].flatMap((share) =>
      TURNS_DEGREES.map((turn) => {
        const anchor = pointOn(lane, share);
        const angle = ((lane.degrees + turn) * Math.PI) / 180;
        const centre = {
          x: anchor.x + Math.cos(angle) * (gap + half),
          y: anchor.y + Math.sin(angle) * (gap + HEIGHT / 2),
        };
        return { anchor, centre, text, box: boxAround(centre, half, HEIGHT / 2) };
      }),
    ),
  );
};

/** Places messages in the longest form that covers nothing. One that had its whole name keeps its place in `before`. */
export const placeMessages = (
  messages: readonly MessageRequest[],
  size: Size,
  obstacles: readonly Box[],
  before: ReadonlyMap<MessageId, MessagePlace>,
): ReadonlyMap<MessageId, MessagePlace> => {
  const placed = new Map<MessageId, MessagePlace>();
  const taken = [...obstacles];
  const take = (id: MessageId, place: MessagePlace): void => {
    placed.set(id, place);
    taken.push(growBox(place.box, 2));
  };
  const costOf = ({ box }: MessagePlace): number => coveredArea(box, taken, size);
  const isCrowded = messages.length > MAX_UNCROWDED;
  for (const { id, label } of isCrowded ? [] : messages) {
    const old = before.get(id);
    if (old && old.text === formsOf(label)[0] && costOf(old) === 0) take(id, old);
  }
  const inOrder = (isCrowded ? messages.toReversed() : messages)
    .filter(({ id }) => !placed.has(id))
    .sort((one, other) => Number(one.isMinor) - Number(other.isMinor));
  for (const message of inOrder) {
    const forms =
      (isCrowded && message.isMinor) || !message.label
        ? []
        : formsOf(message.label).slice(Number(isCrowded));
    const named = [
      ...forms.slice(0, 2).flatMap((form) => placesOnLink(message, form)),
      ...(isCrowded || message.isMinor ? [] : forms.slice(0, 2)).flatMap((form) =>
        placesAside(message, form),
      ),
      ...forms.slice(2).flatMap((form) => placesOnLink(message, form)),
    ].find((place) => costOf(place) === 0);
    take(
      message.id,
      named ??
        placesOnLink(message, '').reduce((one, other) =>
          costOf(other) < costOf(one) ? other : one,
        ),
    );
  }
  return placed;
};
