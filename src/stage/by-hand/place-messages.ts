import { groupBy, minBy, sortBy } from 'es-toolkit/array';
import { sum } from '../../sim/data/arithmetic.ts';
import type { MessageId } from '../../sim/data/identifiers.ts';
import {
  type Box,
  boxAround,
  distanceToBox,
  growBox,
  interpolate,
  type Size,
  totalOverlap,
} from '../layout/geometry.ts';
import {
  buttonPositionsBesideLink,
  buttonPositionsOnLink,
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
  /** The alternative texts of the mark's label, longest first. */
  readonly forms: readonly string[];
  /** The number of messages in the mark. If there are several, the number is shown even without a label. */
  readonly count: number;
  /** Marks with the same key belong to one broadcast, and can share a label. */
  readonly broadcast: string;
  readonly lanes: readonly MessageButtonLane[];
  /** True if the mark is unimportant, and so is the last to get a position and a label. */
  readonly isMinor: boolean;
  /**
   * True if the page's main button would deliver one of the mark's messages. Such a mark is the first to get a label.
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

/** Groups the marks that need a label by their broadcast. */
const listBroadcasts = (
  marks: readonly ButtonPlacementRequest[],
): readonly (readonly ButtonPlacementRequest[])[] =>
  Object.values(
    groupBy(
      marks.filter(({ forms, isMinor, isNext }) => forms.length > 0 && (isNext || !isMinor)),
      ({ broadcast }) => broadcast,
    ),
  );

/** Lists the positions beside its link where a mark could go with a label, nearest first. */
const listPlacesAside = (
  mark: ButtonPlacementRequest,
  forms: readonly string[],
): readonly MessageButtonPosition[] =>
  sortBy(
    forms.flatMap((form) => buttonPositionsBesideLink(mark, form)),
    [({ anchor, box, centre }) => distanceToBox(anchor ?? centre, box)],
  );

/**
 * Places one labelled mark of each broadcast, then the other marks without labels, and finally labels those too if that
 * still fits.
 * @param level how many of each label's longest forms to skip
 */
const arrange = (
  marks: readonly ButtonPlacementRequest[],
  level: number,
  kept: Places,
  around: Surroundings,
): Places => {
  const placed = new Map(kept);
  const formsOf = ({ forms }: ButtonPlacementRequest) =>
    forms.slice(Math.min(level, forms.length - 1));
  const takeFree = (
    mark: ButtonPlacementRequest,
    choices: readonly MessageButtonPosition[],
  ): boolean => {
    const costOf = costsFor(mark.id, placed, around);
    const free = choices.find((each) => costOf(each) === 0);
    if (free) placed.set(mark.id, free);
    return free !== undefined;
  };
  const labelOnLink = (mark: ButtonPlacementRequest): boolean =>
    takeFree(
      mark,
      formsOf(mark).flatMap((form) => buttonPositionsOnLink(mark, form)),
    );
  const labelAside = (mark: ButtonPlacementRequest): boolean =>
    takeFree(mark, listPlacesAside(mark, formsOf(mark)));

  for (const members of listBroadcasts(marks)) {
    const isLabelled = members.some(({ id }) => placed.has(id)) || members.some(labelOnLink);
    if (!isLabelled) members.find(labelAside);
  }
  const others = marks.filter(({ id }) => !placed.has(id));
  for (const mark of others) {
    if (takeFree(mark, buttonPositionsOnLink(mark, ''))) continue;
    const choices = [...buttonPositionsOnLink(mark, ''), ...buttonPositionsBesideLink(mark, '')];
    const best = minBy(choices, costsFor(mark.id, placed, around));
    if (best) placed.set(mark.id, best);
  }
  for (const mark of others) labelOnLink(mark);
  return placed;
};

/**
 * Scores a placement, where 0 is perfect. Covering anything is worst, then a broadcast without a label, then a mark
 * that lies beside its link instead of on it.
 */
const rate = (
  marks: readonly ButtonPlacementRequest[],
  placed: Places,
  around: Surroundings,
): number => {
  const covering = [...placed].filter(([id, place]) => costsFor(id, placed, around)(place) > 0);
  const unlabelled = listBroadcasts(marks).filter((members) =>
    members.every(({ id }) => !placed.get(id)?.form),
  );
  const aside = marks.filter(({ id }) => placed.get(id)?.anchor);
  return (covering.length * marks.length + unlabelled.length) * marks.length + aside.length;
};

/**
 * Places marks clear of the obstacles and of each other, with the longest labels that leave no broadcast without one.
 * If everything fits, a mark whose label and count have not changed keeps its position from `before`.
 */
export const placeMessageButtons = (
  marks: readonly ButtonPlacementRequest[],
  around: Surroundings,
  before: Places,
): Places => {
  // Place the newest messages first, since they say most about what is going on.
  const ranked = marks
    .toReversed()
    .sort(
      (one, other) =>
        Number(other.isNext) - Number(one.isNext) || Number(one.isMinor) - Number(other.isMinor),
    );
  const kept = new Map<MessageId, MessageButtonPosition>();
  for (const { count, forms, id } of marks) {
    const old = before.get(id);
    const isUnchanged = old !== undefined && forms.includes(old.form) && old.count === count;
    if (isUnchanged && costsFor(id, kept, around)(old) === 0) kept.set(id, old);
  }
  const steady = arrange(ranked, 0, kept, around);
  // A mark that was already beside its link does not count as a flaw. It stays there, so that the user's next click
  // finds it.
  const keptAside = [...kept.values()].filter(({ anchor }) => anchor).length;
  if (rate(marks, steady, around) <= keptAside) return steady;
  const shortened = [1, Number.POSITIVE_INFINITY].map((level) =>
    arrange(ranked, level, new Map(), around),
  );
  return minBy([steady, ...shortened], (each) => rate(marks, each, around)) ?? steady;
};
