import { contentsOf, membersOf, type PathStep, type UnitPath } from '../../course/unit-path.ts';
import type { Stop } from './context.ts';

/** The user's place in a unit of the built-in course. */
export interface UnitPosition {
  readonly number: number;
  readonly unit: UnitPath<Stop>;
  /** Missing in a lab or further practice. */
  readonly step: PathStep<Stop> | undefined;
  readonly stop: Stop;
  /** Where Next item leads. */
  readonly following: Pick<Stop, 'address' | 'title'>;
}

/** A lab or further practice leads to the next of its group, and then to the quiz. */
const orderAround = (unit: UnitPath<Stop>, stop: Stop): readonly Stop[] => {
  const group = [unit.labs, unit.more].find((each) => each.includes(stop));
  return group ? [...group, ...membersOf(unit).slice(-1)] : membersOf(unit);
};

/**
 * Locates a screen in the units' paths.
 * @param end follows the last unit
 */
export const findInUnits = (
  units: readonly UnitPath<Stop>[],
  screen: string,
  end: UnitPosition['following'],
): UnitPosition | undefined => {
  for (const [index, unit] of units.entries()) {
    const stop = contentsOf(unit).find(({ match }) => match === screen);
    if (stop === undefined) continue;
    const order = [...orderAround(unit, stop), ...units.slice(index + 1).flatMap(membersOf)];
    return {
      number: index + 1,
      unit,
      step: unit.steps.find(({ members }) => members.includes(stop)),
      stop,
      following: order[order.indexOf(stop) + 1] ?? end,
    };
  }
  return undefined;
};
