import { excerpt } from '../../text/characters.ts';
import { BadInput } from '../recorded/located.ts';
import { conflicts } from './precedence-graph.ts';
import type { TypedStep } from './scan-steps.ts';
import { isAccess, isEnd } from './schedule.ts';
import type { SimultaneousSteps } from './table.ts';

/** Another order in which the steps that share a time could have run. */
export interface AlternativeStepOrder {
  readonly steps: readonly TypedStep[];
  /** Names two steps that it swaps. */
  readonly problem: BadInput;
}

/** The number of steps in all alternatives together. */
const MAX_STEPS = 10_000;

/** Returns whether a criterion could depend on the order of two transactions' steps. */
const interact = (a: TypedStep, b: TypedStep): boolean => {
  const [first, second] = [a.step ?? a.lock, b.step ?? b.lock];
  if (!first || !second) return false;
  if ((a.step && isEnd(a.step)) || (b.step && isEnd(b.step))) return true;
  if (a.step && b.step) return isAccess(a.step) && isAccess(b.step) && conflicts(a.step, b.step);
  return 'key' in first && 'key' in second && first.key === second.key;
};

const findTie = (slot: SimultaneousSteps): BadInput | null => {
  for (const [index, steps] of slot.entries())
    for (const b of slot.slice(index + 1).flat()) {
      const a = steps.find((each) => interact(each, b));
      if (a)
        return new BadInput(
          b.line,
          `${excerpt(a.text)} and ${excerpt(b.text)} have the same time, and their order matters; give each step a time of its own`,
        );
    }
  return null;
};

function* interleave(slot: SimultaneousSteps): Generator<readonly TypedStep[]> {
  if (slot.filter(({ length }) => length > 0).length < 2) return yield slot.flat();
  for (const [index, [first, ...rest]] of slot.entries())
    if (first !== undefined)
      for (const tail of interleave(slot.with(index, rest))) yield [first, ...tail];
}

/**
 * Returns the orders other than the typed one that could get a different verdict.
 * @throws BadInput if there are too many to try
 */
export const alternativesOf = (
  slots: readonly SimultaneousSteps[],
): readonly AlternativeStepOrder[] => {
  const typed = slots.flat(2);
  const found: AlternativeStepOrder[] = [];
  let offset = 0;
  for (const slot of slots) {
    const [problem, own] = [findTie(slot), slot.flat()];
    const bases = problem === null ? [] : [typed, ...found.map(({ steps }) => steps)];
    if (problem !== null)
      for (const order of interleave(slot)) {
        if (order.every((step, index) => step === own[index])) continue;
        for (const base of bases)
          found.push({ steps: base.toSpliced(offset, own.length, ...order), problem });
        if (found.length * typed.length > MAX_STEPS) throw problem;
      }
    offset += own.length;
  }
  return found;
};
