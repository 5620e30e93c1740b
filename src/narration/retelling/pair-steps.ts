import { sameData } from '../../scenario/schema/same-data.ts';
import type { Micros } from '../../sim/data/time.ts';
import {
  type ComputedNarration,
  isSameRun,
  type NarratedAction,
  type NarratedStep,
} from './narrate.ts';

/**
 * Two times within this many microseconds count as the same, because inserting a caption delays its neighbours by a
 * microsecond each.
 */
const SLACK_MICROS = 20;

/** A caption, step or action. */
export interface TimedStoryItem {
  readonly atMicros: Micros;
}

type Test<Before, After = Before> = (before: Before, after: After) => boolean;

/** Returns whether two times are equal. */
export const isSimultaneous: Test<TimedStoryItem> = (one, other) => one.atMicros === other.atMicros;

/** Returns whether two times differ by no more than inserted captions can explain. */
export const isNearlySimultaneous: Test<TimedStoryItem> = (one, other) =>
  Math.abs(one.atMicros - other.atMicros) <= SLACK_MICROS;

/** Returns whether two captions or steps have the same words. */
export const hasSameText: Test<{ readonly text: string }> = (one, other) => one.text === other.text;

/** Pairs two lists one to one. Each round pairs, in order, the remaining items that pass all its tests. */
export const matchListsOneToOne = <Before, After>(
  before: readonly Before[],
  after: readonly After[],
  rounds: readonly (readonly Test<NoInfer<Before>, NoInfer<After>>[])[],
): ReadonlyMap<Before, After> => {
  const pairs = new Map<Before, After>();
  const remaining = [...after];
  for (const tests of rounds)
    for (const one of before.filter((each) => !pairs.has(each))) {
      const index = remaining.findIndex((other) => tests.every((test) => test(one, other)));
      if (index >= 0) for (const other of remaining.splice(index, 1)) pairs.set(one, other);
    }
  return pairs;
};

const sharesEntry: Test<NarratedAction> = (one, other) =>
  one.interventions.some((own) => other.interventions.some((each) => sameData(own, each)));

const hasSameKind: Test<NarratedAction> = (one, other) =>
  one.interventions.at(-1)?.kind === other.interventions.at(-1)?.kind;

const requestIn = ({ interventions }: NarratedAction): unknown =>
  interventions.flatMap((each) =>
    each.kind === 'operation' ? [[each.client, each.operation]] : [],
  );

/**
 * Whether two actions are the same client's request. The server is ignored, because a request that is repeated after a
 * correction may go to another one, such as the new leader.
 */
const isSameRequest: Test<NarratedAction> = (one, other) =>
  one.interventions.some(({ kind }) => kind === 'operation') &&
  sameData(requestIn(one), requestIn(other));

/** Maps each action before an edit to the same action after it. The edit may have moved or changed the action. */
export const matchActionsAcrossEdit = (
  before: ComputedNarration,
  after: ComputedNarration,
): ReadonlyMap<NarratedAction, NarratedAction> => {
  const { clients, script } = after.scenario;
  // If the setup has changed, match actions only by order and kind, because different servers may now have the same
  // roles.
  const isReplay = !isSameRun({ ...before.scenario, clients, script }, after.scenario);
  return matchListsOneToOne(
    before.actions,
    after.actions,
    isReplay && before.actions.length === after.actions.length
      ? [[hasSameKind]]
      : [
          [sharesEntry, isSimultaneous],
          [sharesEntry],
          [isSameRequest],
          [hasSameKind, isNearlySimultaneous],
          [hasSameKind],
          [isNearlySimultaneous],
        ],
  );
};

const requestOf = (
  { actions }: ComputedNarration,
  { action }: NarratedStep,
): NarratedAction | undefined =>
  actions.findLast(
    ({ atMicros, interventions }) =>
      atMicros <= (action?.atMicros ?? -1) &&
      interventions.some(({ kind }) => kind === 'operation'),
  );

/**
 * Maps each step before an edit to the same step after it, matching by action, phase and occurrence. A step that no
 * longer happens has no entry.
 */
export const matchStepsAcrossEdit = (
  before: ComputedNarration,
  after: ComputedNarration,
): ReadonlyMap<NarratedStep, NarratedStep> => {
  const actions = matchActionsAcrossEdit(before, after);
  const isPair: Test<NarratedAction | undefined> = (one, other) =>
    one === undefined || other === undefined ? one === other : actions.get(one) === other;
  const hasSameAction: Test<NarratedStep> = (one, other) => isPair(one.action, other.action);
  // Also match steps by their request. Adding, moving or removing a fault changes which action the rest of a request's
  // steps follow.
  const hasSameRequest: Test<NarratedStep> = (one, other) =>
    !one.isAction && isPair(requestOf(before, one), requestOf(after, other));
  const hasSameName: Test<NarratedStep> = (one, other) => one.name === other.name;
  const areEndings: Test<NarratedStep> = (one, other) => one.isEnding && other.isEnding;
  const areActions: Test<NarratedStep> = (one, other) => one.isAction && other.isAction;
  const isUnique = (step: NarratedStep): boolean =>
    !step.isAction &&
    [...before.steps, ...after.steps].filter((each) => hasSameText(each, step)).length === 2;
  return matchListsOneToOne(before.steps, after.steps, [
    [hasSameText, hasSameAction],
    [hasSameText, isUnique],
    [areEndings, hasSameAction],
    [areActions, hasSameAction],
    [hasSameName, hasSameAction],
    [hasSameText, hasSameRequest],
    [areEndings, hasSameRequest],
    [hasSameName, hasSameRequest],
    [hasSameText],
  ]);
};
