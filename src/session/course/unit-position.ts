import { contentsOf, membersOf, type PathStep, type UnitPath } from '../../course/unit-path.ts';
import type { UnitPathStop } from './context.ts';

/** The user's position in a unit of the built-in course. */
export interface UnitPosition {
  readonly number: number;
  readonly unit: UnitPath<UnitPathStop>;
  /** The step of the unit's path. Undefined in a lab or in further practice. */
  readonly step: PathStep<UnitPathStop> | undefined;
  readonly stop: UnitPathStop;
  /** The item that the "Next item" button opens. */
  readonly following: Pick<UnitPathStop, 'address' | 'title'>;
}

/**
 * Returns the order in which "Next item" goes through a unit. From a lab or further practice, it goes through the rest
 * of that group, and then to the quiz.
 */
const orderAround = (unit: UnitPath<UnitPathStop>, stop: UnitPathStop): readonly UnitPathStop[] => {
  const group = [unit.labs, unit.more].find((each) => each.includes(stop));
  return group ? [...group, ...membersOf(unit).slice(-1)] : membersOf(unit);
};

/**
 * Finds the screen in the units' paths.
 * @param end the item that follows the last unit
 */
export const findUnitPosition = (
  units: readonly UnitPath<UnitPathStop>[],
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
