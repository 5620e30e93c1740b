import { groupBy, minBy } from 'es-toolkit/array';
import { sum } from '../../sim/data/arithmetic.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import {
  type Box,
  boxAround,
  growBox,
  interpolate,
  type Size,
  totalOverlap,
} from '../layout/geometry.ts';
import {
  buttonPositionsBesideLink,
  buttonPositionsOnLink,
  type MarkLabel,
  type MessageButtonLane,
  type MessageButtonPosition,
} from './candidate-places.ts';

/**
 * Covering a server's chips, a role or a count costs this many times as much as covering another mark (a waiting
 * message's button).
 */
const OBSTACLE_WEIGHT = 1_000;

/** A mark that needs a position: the button for one or more waiting messages in By hand mode. */
export interface ButtonPlacementRequest {
  /** The ID of the mark's oldest message. */
  readonly id: MessageId;
  readonly label: MarkLabel;
  /** The label without a name, for a mark that has no room for `label`. */
  readonly briefLabel: MarkLabel;
  /** Marks with the same key belong to one broadcast. One of them is named before any is named twice. */
  readonly broadcast: string;
  readonly lanes: readonly MessageButtonLane[];
  /** True if the mark is unimportant, and so is the last to get a position and a label. */
  readonly isMinor: boolean;
  /**
   * True if the page's main button would deliver one of the mark's messages. Such a mark always has a position, and has
   * its name unless that would hide an obstacle.
   */
  readonly isNext: boolean;
}

/** The room in which marks are placed. */
interface Surroundings {
  readonly size: Size;
  readonly obstacles: readonly Box[];
}

type Places = ReadonlyMap<MessageId, MessageButtonPosition>;

/**
 * Returns the area of the `taken` boxes that a box covers. A box that leaves the stage gets the largest possible value.
 */
export const coveredArea = (box: Box, taken: readonly Box[], { height, width }: Size): number =>
  box.left < 0 || box.top < 0 || box.right > width || box.bottom > height
    ? Number.MAX_SAFE_INTEGER
    : totalOverlap(box, taken);

/**
 * Returns a function that gives the cost of a position for a mark, given the positions of all other marks. A free
 * position costs 0.
 */
const costsFor = (
  id: MessageId,
  placed: Places,
  { obstacles, size }: Surroundings,
): ((place: MessageButtonPosition) => number) => {
  const others = [...placed].flatMap(([other, { anchor, box }]) =>
    other === id ? [] : [growBox(box, 2), ...(anchor ? [boxAround(anchor, 6, 6)] : [])],
  );
  return ({ anchor, box, centre }) => {
    const leaderLine = anchor
      ? [0, 0.25, 0.5].map((share) => boxAround(interpolate(anchor, centre, share), 4, 4))
      : [];
    return (
      OBSTACLE_WEIGHT * coveredArea(box, obstacles, size) +
      sum([box, ...leaderLine].map((each) => totalOverlap(each, others)))
    );
  };
};

/** Groups the marks that need a name by their broadcast. */
const listBroadcasts = (
  marks: readonly ButtonPlacementRequest[],
): readonly (readonly ButtonPlacementRequest[])[] =>
  Object.values(
    groupBy(
      marks.filter(({ isMinor, isNext, label }) => label.name !== '' && (isNext || !isMinor)),
      ({ broadcast }) => broadcast,
    ),
  );

type ListPlaces = (mark: ButtonPlacementRequest) => readonly MessageButtonPosition[];

const namedOnLink: ListPlaces = ({ label, lanes }) => buttonPositionsOnLink(lanes, label);
const namedNearLink: ListPlaces = ({ label, lanes }) =>
  buttonPositionsBesideLink(lanes, label, 'near');
const namedFarFromLink: ListPlaces = ({ label, lanes }) =>
  buttonPositionsBesideLink(lanes, label, 'far');
const unnamed: ListPlaces = ({ briefLabel, lanes }) => [
  ...buttonPositionsOnLink(lanes, briefLabel),
  ...buttonPositionsBesideLink(lanes, briefLabel, 'near'),
];

const NAMED_PLACES = [namedOnLink, namedNearLink, namedFarFromLink];

/**
 * Places the next mark and one mark of each broadcast with their names, then the others without names, and finally names
 * those too where that fits. A mark that finds no room is left out.
 */
const arrange = (
  marks: readonly ButtonPlacementRequest[],
  kept: Places,
  around: Surroundings,
): Places => {
  const placed = new Map(kept);
  const takeFree = (mark: ButtonPlacementRequest, listPlaces: ListPlaces): boolean => {
    const costOf = costsFor(mark.id, placed, around);
    const free = listPlaces(mark).find((each) => costOf(each) === 0);
    if (free) placed.set(mark.id, free);
    return free !== undefined;
  };
  const next = marks.find(({ id, isNext }) => isNext && !placed.has(id));
  if (next) {
    const choices = NAMED_PLACES.flatMap((listPlaces) => listPlaces(next));
    const best = minBy(choices, costsFor(next.id, placed, around));
    // In a grid of servers a long name may fit nowhere. The main button names the message too.
    const hidesObstacle = best && coveredArea(best.box, around.obstacles, around.size) > 0;
    if (best && !(hidesObstacle && takeFree(next, unnamed))) placed.set(next.id, best);
  }
  for (const members of listBroadcasts(marks))
    if (!members.some(({ id }) => placed.has(id)))
      NAMED_PLACES.some((listPlaces) => members.some((mark) => takeFree(mark, listPlaces)));
  const others = marks.filter(({ id }) => !placed.has(id));
  for (const mark of others) takeFree(mark, unnamed);
  const nameless = others.filter((mark) => !takeFree(mark, namedOnLink));
  for (const mark of nameless) if (!mark.isMinor) takeFree(mark, namedNearLink);
  return placed;
};

/**
 * Scores a placement, where 0 is perfect. Covering anything is worst, then a mark that is left out, and then a broadcast
 * without a name.
 */
const rate = (
  marks: readonly ButtonPlacementRequest[],
  placed: Places,
  around: Surroundings,
): number => {
  const covering = [...placed].filter(([id, place]) => costsFor(id, placed, around)(place) > 0);
  const nameless = listBroadcasts(marks).filter((members) =>
    members.every(({ id }) => !placed.get(id)?.label.name),
  );
  const { length } = marks;
  return (covering.length * length + length - placed.size) * length + nameless.length;
};

/**
 * Places marks clear of the obstacles and of each other. If everything fits, a mark whose label has not changed keeps
 * its position from `before`, so that the user's next click finds it.
 */
export const placeMessageButtons = (
  marks: readonly ButtonPlacementRequest[],
  around: Surroundings,
  before: Places,
): Places => {
  // Place the newest messages first, since they say most about what is going on.
  const ranked = marks
    .toReversed()
    .sort((one, other) => Number(one.isMinor) - Number(other.isMinor));
  const kept = new Map<MessageId, MessageButtonPosition>();
  for (const { id, label } of marks) {
    const old = before.get(id);
    const isUnchanged = old?.label.name === label.name && old.label.count === label.count;
    if (isUnchanged && costsFor(id, kept, around)(old) === 0) kept.set(id, old);
  }
  const steady = arrange(ranked, kept, around);
  const flaws = rate(marks, steady, around);
  if (flaws === 0 || kept.size === 0) return steady;
  const fresh = arrange(ranked, new Map(), around);
  return rate(marks, fresh, around) < flaws ? fresh : steady;
};
