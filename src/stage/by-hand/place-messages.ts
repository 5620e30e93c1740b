import type { MessageId, NodeId } from '../../sim/data/identifiers.ts';
import { textWidth } from '../labels/text-fit.ts';
import {
  type Box,
  boxAround,
  distance,
  distanceToBox,
  growBox,
  interpolate,
  type Lane,
  overlapArea,
  type Point,
  type Size,
} from '../layout/geometry.ts';
import { pointOn } from '../messages/message-track.ts';

/** The height of a message's button, and the width of one without a name. */
const HEIGHT = 26;
/** The room for its icon and its margins. */
const PADDING = 30;
const MAX_CHARACTERS = 22;
/** With more messages than this, names are shortened and none stands aside. */
const MAX_UNCROWDED = 9;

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
  const shorten = (most: number): string =>
    name.length > most + 1 ? `${name.slice(0, most)}…` : name;
  const value = rest.find((each) => /^\w+=\w+$/.test(each));
  const number = rest.join(' ').match(/\d+/)?.[0] ?? '';
  return [
    label.length > MAX_CHARACTERS ? `${label.slice(0, MAX_CHARACTERS - 1)}…` : label,
    `${shorten(7)} ${value ?? number}`.trimEnd(),
    value ?? `${shorten(3)} ${number}`.trimEnd(),
  ].filter(Boolean);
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

/** The room in which messages are placed. */
interface Surroundings {
  readonly size: Size;
  readonly obstacles: readonly Box[];
  /** The middle of the cluster. A message that stands aside goes away from it, since the inside is for those on their links. */
  readonly middle: Point;
  readonly radius: number;
}

/** Lists a message's places with a name, best first. */
const listNamedPlaces = (
  message: MessageRequest,
  { middle, radius }: Surroundings,
  isCrowded: boolean,
): readonly MessagePlace[] => {
  const [whole = '', ...short] = formsOf(message.label);
  const shortened = short.flatMap((form) => placesOnLink(message, form));
  if (isCrowded) return message.isMinor ? [] : shortened;
  const aside = (message.isMinor ? [] : placesAside(message, whole)).filter(
    ({ anchor = middle, box }) =>
      distanceToBox(middle, box) > Math.max(distance(middle, anchor), radius / 2),
  );
  return [...placesOnLink(message, whole), ...aside, ...shortened];
};

/**
 * Gives every message a nameless place on its link, and then lets each take the longest name that covers nothing.
 * One that had its whole name keeps its place in `before`.
 */
export const placeMessages = (
  messages: readonly MessageRequest[],
  around: Surroundings,
  before: ReadonlyMap<MessageId, MessagePlace>,
): ReadonlyMap<MessageId, MessagePlace> => {
  const placed = new Map<MessageId, MessagePlace>();
  /** Returns the cost of a place for a message, given the places of all others. */
  const costsFor = (id: MessageId): ((place: MessagePlace) => number) => {
    const others = [...placed].flatMap(([other, { anchor, box }]) =>
      other === id ? [] : [growBox(box, 2), ...(anchor ? [boxAround(anchor, 6, 6)] : [])],
    );
    const taken = [...around.obstacles, ...others];
    return ({ anchor, box, centre }) =>
      coveredArea(box, taken, around.size) +
      (anchor ? [0, 0.25, 0.5] : []).reduce((sum, share) => {
        const onLeader = boxAround(interpolate(anchor ?? centre, centre, share), 4, 4);
        return sum + coveredArea(onLeader, taken, around.size);
      }, 0);
  };
  const isCrowded = messages.length > MAX_UNCROWDED;
  for (const { id, label } of isCrowded ? [] : messages) {
    const old = before.get(id);
    if (old?.text.startsWith(formsOf(label)[0] ?? '') && costsFor(id)(old) === 0)
      placed.set(id, old);
  }
  const unplaced = (isCrowded ? messages.toReversed() : messages)
    .filter(({ id }) => !placed.has(id))
    .sort((one, other) => Number(one.isMinor) - Number(other.isMinor));
  for (const message of unplaced) {
    const places = placesOnLink(message, '');
    const costs = places.map(costsFor(message.id));
    const best = places[costs.indexOf(Math.min(...costs))];
    if (best) placed.set(message.id, best);
  }
  for (const message of unplaced) {
    const costOf = costsFor(message.id);
    const named = listNamedPlaces(message, around, isCrowded).find((each) => costOf(each) === 0);
    if (named) placed.set(message.id, named);
  }
  return placed;
};
