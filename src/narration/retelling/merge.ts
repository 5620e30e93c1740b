import { limits } from '../../scenario/schema/schema.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import type { ComputedNarration, NarratedStep } from './narrate.ts';
import {
  hasSameText,
  isNearlySimultaneous,
  isSimultaneous,
  matchActionsAcrossEdit,
  matchListsOneToOne,
  matchStepsAcrossEdit,
  type TimedStoryItem,
} from './pair-steps.ts';

/** A story's captions after an edit of its run. */
interface Merge {
  readonly captions: readonly Caption[];
  /** The author's own captions and questions that the edit may have made false. */
  readonly toCheck: readonly string[];
}

/** A caption at its preferred time, before clashes with other captions are resolved. */
interface Placed {
  readonly caption: Caption;
  /** The caption's time before the edit. Absent for a new caption. */
  readonly formerMicros?: Micros;
}

const isCopy = ({ text }: Caption, step: NarratedStep): boolean =>
  text === step.text || text === step.directText;

/**
 * Pairs each of a story's captions with the computed step that it stands in for. A caption that the author added or
 * moved gets no step.
 */
const findPlaces = (
  captions: readonly Caption[],
  before: ComputedNarration,
  after: ComputedNarration,
): ReadonlyMap<Caption, NarratedStep> =>
  matchListsOneToOne(captions, before.steps, [
    [isCopy, isNearlySimultaneous],
    [isSimultaneous, (caption, step) => hasBegun(step, caption, before, after)],
    [isNearlySimultaneous, (caption, step) => hasBegun(step, caption, before, after)],
  ]);

/**
 * Whether a step's action comes at or before a caption. Inserting the caption may itself have delayed the action
 * slightly, so the action's new time is used, unless another action was inserted there.
 */
const hasBegun = (
  { action }: NarratedStep,
  { atMicros }: TimedStoryItem,
  before: ComputedNarration,
  after: ComputedNarration,
): boolean => {
  if (action === undefined) return true;
  const countNear = ({ actions }: ComputedNarration): number =>
    actions.filter((each) => isNearlySimultaneous(each, action)).length;
  const delayed =
    isNearlySimultaneous(action, { atMicros }) &&
    countNear(after) <= countNear(before) &&
    matchActionsAcrossEdit(before, after).get(action);
  return (delayed && isNearlySimultaneous(action, delayed) ? delayed : action).atMicros <= atMicros;
};

/**
 * Returns the new time of a caption that followed `step`, now that the step has `moved`. It keeps its distance from the
 * step, but stays before the next step.
 */
const placeAfter = (
  caption: TimedStoryItem,
  step: NarratedStep,
  moved: NarratedStep,
  { steps }: ComputedNarration,
): Micros =>
  Math.min(
    moved.atMicros + Math.max(0, caption.atMicros - step.atMicros),
    (steps[steps.indexOf(moved) + 1]?.atMicros ?? Number.POSITIVE_INFINITY) - 1,
  );

/**
 * Gives captions distinct times, without moving any past an action. Captions that shared a time before the edit still
 * do.
 */
const separate = (
  placed: readonly Placed[],
  { actions }: ComputedNarration,
): readonly Caption[] => {
  const stops: { atMicros: Micros; readonly first: Placed; readonly captions: Caption[] }[] = [];
  for (const each of placed.toSorted((a, b) => a.caption.atMicros - b.caption.atMicros)) {
    const { caption, formerMicros } = each;
    const last = stops.at(-1);
    const atMicros = Math.max(caption.atMicros, (last?.atMicros ?? -1) + 1);
    if (formerMicros !== undefined && last?.first.formerMicros === formerMicros)
      last.captions.push(caption);
    else stops.push({ atMicros, first: each, captions: [caption] });
  }
  let nextMicros = Number.POSITIVE_INFINITY;
  for (const stop of stops.toReversed()) {
    const action = actions.find(({ atMicros }) => atMicros > stop.first.caption.atMicros);
    const limitMicros = Math.min(nextMicros, action?.atMicros ?? nextMicros) - 1;
    stop.atMicros = Math.max(0, Math.min(stop.atMicros, limitMicros));
    nextMicros = stop.atMicros;
  }
  return stops.flatMap(({ atMicros, captions }) => captions.map((each) => ({ ...each, atMicros })));
};

/** Whether an edit has changed the run's steps, and has not merely delayed actions to make room for a caption. */
const isNoticeable = (before: ComputedNarration, after: ComputedNarration): boolean =>
  before.steps.length !== after.steps.length ||
  matchListsOneToOne(before.steps, after.steps, [[hasSameText, isNearlySimultaneous]]).size <
    before.steps.length;

/**
 * Updates a story's captions after an edit of its run, by a three-way merge with the computed captions `before` and
 * `after` the edit. A caption that equals the computed one is replaced, a caption that the author deleted stays
 * deleted, and a new step gets a caption. Any other caption keeps its words and moves with its step.
 */
export const mergeCaptions = (
  captions: readonly Caption[],
  before: ComputedNarration,
  after: ComputedNarration,
): Merge => {
  const successors = matchStepsAcrossEdit(before, after);
  const places = findPlaces(captions, before, after);
  const sources = matchListsOneToOne(captions, before.steps, [
    [isCopy, isNearlySimultaneous],
    [isCopy],
  ]);
  const isChanged = isNoticeable(before, after);
  const toCheck: string[] = [];

  const kept = captions.flatMap((caption): Placed | readonly [] => {
    const source = sources.get(caption);
    const computed = source && successors.get(source);
    const isOwn = source === undefined || Boolean(caption.ask ?? caption.points);
    if (!isOwn && computed === undefined) return [];
    const place = places.get(caption);
    const passed = before.steps.filter(({ atMicros }) => atMicros <= (place ?? caption).atMicros);
    const isBehind = (each: NarratedStep): boolean =>
      each === place || hasBegun(each, caption, before, after);
    const step = passed.findLast(isBehind);
    // Always flag a question for checking, because its answer can depend on any later step.
    if (isOwn && isChanged && (caption.ask || (step && successors.get(step)?.text !== step.text)))
      toCheck.push(caption.ask?.question ?? (computed ?? caption).text);
    const anchor = passed.findLast((each) => successors.has(each) && isBehind(each));
    const moved = anchor && successors.get(anchor);
    const atMicros =
      anchor && moved
        ? placeAfter(anchor === place ? anchor : caption, anchor, moved, after)
        : Math.min(caption.atMicros, (after.steps[0]?.atMicros ?? Number.POSITIVE_INFINITY) - 1);
    return {
      caption: { ...caption, atMicros, text: (computed ?? caption).text },
      formerMicros: caption.atMicros,
    };
  });

  const paired = new Set(successors.values());
  const added = after.steps
    .filter((step) => !paired.has(step))
    .slice(0, Math.max(0, limits.captions - kept.length))
    .map(({ atMicros, text }) => ({ caption: { atMicros, text } }));
  return { captions: separate([...added, ...kept], after), toCheck };
};
