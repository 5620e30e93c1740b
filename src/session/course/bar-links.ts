import type { PathStep } from '../../course/unit-path.ts';
import type { CourseLinks, TopBarLink } from './bar.ts';
import type { UnitPathStop } from './context.ts';
import {
  type CoursePosition,
  describePositionInLecture,
  describePositionInUnit,
  itemAddress,
} from './position.ts';
import type { UnitPosition } from './unit-position.ts';

const STEP_LABELS: Readonly<Record<PathStep<UnitPathStop>['kind'], string>> = {
  chapter: 'Chapter',
  story: 'Story',
  'role-play': 'Role play',
  exercise: 'Exercises',
  challenge: 'Challenge',
  check: 'Quiz',
};

const ordinalOf = <Member>(all: readonly Member[], one: Member): string =>
  `${all.indexOf(one) + 1} of ${all.length}`;

const describePlace = ({ step, stop, unit }: UnitPosition): string => {
  if (step === undefined) return unit.labs.includes(stop) ? 'Optional' : 'More practice';
  return step.kind === 'exercise'
    ? `Exercise ${ordinalOf(step.members, stop)}`
    : ordinalOf(unit.steps, step);
};

const unitLinks = (position: UnitPosition, backAddress: string): CourseLinks => {
  const { following, number, step, stop, unit } = position;
  return {
    back: { label: `Unit ${number}`, href: backAddress, tip: 'Back to the course' },
    place: describePlace(position),
    steps: unit.steps.map((each) => {
      const { address, title } = each === step ? stop : (each.members[0] ?? stop);
      const tip = each.kind === 'exercise' ? 'Practise for the quiz' : title;
      return { label: STEP_LABELS[each.kind], href: address, tip, isCurrent: each === step };
    }),
    next: { label: 'Next item', href: following.address, tip: following.title },
  };
};

interface Circumstances {
  /** The position of the item that was open last, to which a detour returns. */
  readonly last: CoursePosition | null;
  readonly isAssigned: boolean;
  readonly isOnPlatform: boolean;
}

/** Returns the top bar's links at a position in a course or lesson. */
export const courseLinksAt = (
  { backAddress, index, inUnit, next, path }: CoursePosition,
  { isAssigned, isOnPlatform, last }: Circumstances,
): CourseLinks => {
  if (inUnit) return unitLinks(inUnit, backAddress);
  const isLecture = path.texts !== undefined && !isAssigned;
  const [noun, placeOf] = isLecture
    ? ['slide', describePositionInLecture]
    : ['item', describePositionInUnit];
  // On a learning platform, avoid the label "Finish", which there means ending the attempt.
  const lastLabel = isOnPlatform ? 'Overview' : 'Finish';
  const onward = (): TopBarLink | null => {
    if (next !== null) {
      const label = next.address === backAddress ? lastLabel : `Next ${noun}`;
      return { label, href: next.address, tip: next.title };
    }
    if (last?.path !== path) return null;
    if (last.inUnit)
      return { label: `Return to unit ${last.inUnit.number}`, href: last.inUnit.stop.address };
    if (last.index < 0) return null;
    const label = `Return to ${noun} ${placeOf(path, last.index).number}`;
    return { label, href: itemAddress(path.address, last.index) };
  };
  return {
    back: { label: path.title, href: backAddress, tip: `Back to ${path.title}` },
    place: index < 0 ? '' : placeOf(path, index).text,
    steps: [],
    next: onward(),
  };
};
