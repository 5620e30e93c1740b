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
  type Point,
  type Size,
  totalOverlap,
} from '../layout/geometry.ts';
import { pointOn } from '../links/lanes.ts';

/** The height of a message's button, and the width of one without a name. */
const HEIGHT = 26;
/** The room for its icon and its margins. */
const PADDING = 30;
const MAX_CHARACTERS = 22;
/** With more messages than this, names are shortened. */
const MAX_UNCROWDED = 9;

/** A message waits nearer its receiver if there is room, so that a fan is spread out. */
const SHARES = [0.6, 0.5, 0.7, 0.4, 0.8, 0.3, 0.88, 0.2, 0.12];
/** How far a button slides off its link's middle, which still passes through it. */
const SLIDES = [0, 0.5, -0.5, 1, -1];
/** The gaps and angles from its link at which a button may stand aside. */
const GAPS = [14, 26, 40, 56, 76, 100];
const TURNS_DEGREES = [-90, 90, -60, 60, -120, 120];

/** A message that needs a place on its link. */
export interface MessageRequest {
  readonly id: MessageId;
  readonly label: string;
  readonly to: NodeId;
  readonly lane: Lane;
  /** A minor message is the last to get a place, and stays on its link. */
  readonly isMinor: boolean;
  /** Whether the main button delivers it. It is the first to get a name. */
  readonly isNext: boolean;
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
    : totalOverlap(box, taken);

const wordsOf = (label: string): readonly string[] => label.split(/ |(?=\()/);

/** Lists a label's forms, longest first: `AppendEntries x=1`, `Append… x=1`, `x=1`. What it carries is kept longest. */
const formsOf = (label: string): readonly string[] => {
  const [name = '', ...rest] = wordsOf(label);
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

/** Lists the forms of a label that cannot stand for a message with another name, as `ACC… 1` can for ACCEPT and ACCEPTED. */
export const distinctFormsOf = (label: string, labels: readonly string[]): readonly string[] => {
  const [name = ''] = wordsOf(label);
  const others = labels.filter((each) => wordsOf(each)[0] !== name);
  const [whole = '', ...short] = formsOf(label);
  const isAmbiguous = (form: string): boolean => {
    const [, prefix] = form.match(/^(\S+)…/) ?? [];
    return others.some(
      (each) => formsOf(each).includes(form) || (prefix && each.startsWith(prefix)),
    );
  };
  return [isAmbiguous(whole) ? label : whole, ...short.filter((form) => !isAmbiguous(form))];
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
  [whole = '', ...short]: readonly string[],
  { middle, radius }: Surroundings,
  isCrowded: boolean,
): readonly MessagePlace[] => {
  const [best = whole, ...others] = isCrowded ? short : [whole, ...short];
  const aside = (message.isMinor ? [] : placesAside(message, best)).filter(
    ({ anchor = middle, box }) =>
      distanceToBox(middle, box) > Math.max(distance(middle, anchor), radius / 2),
  );
  return [
    ...placesOnLink(message, best),
    ...aside,
    ...others.flatMap((form) => placesOnLink(message, form)),
  ];
};

type Places = ReadonlyMap<MessageId, MessagePlace>;

/** Returns the cost of a place for a message, given the places of all others. */
const costsFor = (
  id: MessageId,
  placed: Places,
  { obstacles, size }: Surroundings,
): ((place: MessagePlace) => number) => {
  const others = [...placed].flatMap(([other, { anchor, box }]) =>
    other === id ? [] : [growBox(box, 2), ...(anchor ? [boxAround(anchor, 6, 6)] : [])],
  );
  const taken = [...obstacles, ...others];
  return ({ anchor, box, centre }) =>
    coveredArea(box, taken, size) +
    (anchor ? [0, 0.25, 0.5] : []).reduce((sum, share) => {
      const onLeader = boxAround(interpolate(anchor ?? centre, centre, share), 4, 4);
      return sum + coveredArea(onLeader, taken, size);
    }, 0);
};

/** A message tries to clear this many places for its name. */
const MAX_CLEARINGS = 6;

/** Returns the places after a message has taken a named one from nameless messages, if those all find room elsewhere. */
const clearPlace = (
  { id }: MessageRequest,
  choices: readonly MessagePlace[],
  nameless: readonly MessageRequest[],
  placed: Places,
  around: Surroundings,
): Places | undefined => {
  const costOf = costsFor(id, new Map([...placed].filter(([, { text }]) => text !== '')), around);
  for (const place of choices.filter((each) => costOf(each) === 0).slice(0, MAX_CLEARINGS)) {
    const trial = new Map(placed).set(id, place);
    const displaced = nameless.filter((each) => {
      const old = placed.get(each.id);
      return each.id !== id && old && costsFor(id, new Map([[each.id, old]]), around)(place) > 0;
    });
    for (const each of displaced) trial.delete(each.id);
    const fits = displaced.every((each) => {
      const costOfOther = costsFor(each.id, trial, around);
      const free = placesOnLink(each, '').find((other) => costOfOther(other) === 0);
      return free && trial.set(each.id, free);
    });
    if (fits) return trial;
  }
  return undefined;
};

/**
 * Gives every message a nameless place on its link, and then lets each take the longest name that covers nothing.
 * One message of each broadcast goes first, and may push nameless ones away. One that had its whole name keeps its place in `before`.
 */
export const placeMessages = (
  messages: readonly MessageRequest[],
  around: Surroundings,
  before: Places,
): Places => {
  let placed = new Map<MessageId, MessagePlace>();
  const isCrowded = messages.length > MAX_UNCROWDED;
  for (const { id, label } of isCrowded ? [] : messages) {
    const old = before.get(id);
    if (old?.text.startsWith(formsOf(label)[0] ?? '') && costsFor(id, placed, around)(old) === 0)
      placed.set(id, old);
  }
  const unplaced = (isCrowded ? messages.toReversed() : messages)
    .filter(({ id }) => !placed.has(id))
    .sort(
      (one, other) =>
        Number(other.isNext) - Number(one.isNext) || Number(one.isMinor) - Number(other.isMinor),
    );
  for (const message of unplaced) {
    const places = placesOnLink(message, '');
    const costs = places.map(costsFor(message.id, placed, around));
    const best = places[costs.indexOf(Math.min(...costs))];
    if (best) placed.set(message.id, best);
  }
  const labels = [...new Set(messages.map(({ label }) => label))];
  const choicesOf = (message: MessageRequest): readonly MessagePlace[] =>
    listNamedPlaces(message, distinctFormsOf(message.label, labels), around, isCrowded);
  const isNameless = ({ id }: MessageRequest): boolean => !placed.get(id)?.text;
  const takeFreePlace = (message: MessageRequest): void => {
    const costOf = costsFor(message.id, placed, around);
    const named = choicesOf(message).find((each) => costOf(each) === 0);
    if (named) placed.set(message.id, named);
  };
  for (const message of unplaced.filter(({ isMinor, isNext }) => isNext || !isMinor)) {
    if (
      !message.isNext &&
      messages.some((each) => each.label === message.label && !isNameless(each))
    )
      continue;
    takeFreePlace(message);
    if (!isNameless(message)) continue;
    const nameless = unplaced.filter(isNameless);
    placed = new Map(clearPlace(message, choicesOf(message), nameless, placed, around) ?? placed);
  }
  for (const message of unplaced.filter(isNameless)) takeFreePlace(message);
  return placed;
};
