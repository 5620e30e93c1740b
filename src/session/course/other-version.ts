import { type Course, CourseError, type UnitBlock } from '../../course/course.ts';
import { parseCourse } from '../../course/course-text.ts';
import { formatCourse } from '../../course/format-course.ts';
import type { StoredDraft } from './drafts.ts';

/** A stored version of a course, with work that the editor does not show. */
export interface OtherCourseVersion {
  readonly draft: StoredDraft;
  readonly course: Course;
  /** True if this is the version that was saved last. */
  readonly isLatest: boolean;
}

/** Parses a course, or returns null if it has a mistake. */
export const tryParseCourse = (text: string): Course | null => {
  try {
    return parseCourse(text);
  } catch (error) {
    if (error instanceof CourseError) return null;
    throw error;
  }
};

const keyOf = (block: UnitBlock): string =>
  block.kind === 'item' ? block.link : JSON.stringify({ ...block, line: undefined });

/** Lists, for each unit of `other`, the blocks that a course lacks. A repeated block counts each time. */
const findMissing = (course: Course, other: Course): readonly (readonly UnitBlock[])[] => {
  const unmatched = course.units.flatMap(({ blocks }) => blocks.map(keyOf));
  return other.units.map(({ blocks }) =>
    blocks.filter((block) => {
      const index = unmatched.indexOf(keyOf(block));
      if (index >= 0) unmatched.splice(index, 1);
      return index < 0;
    }),
  );
};

/** Counts the items, texts, slides and widgets of `other` that a course lacks. */
export const countMissingCourseBlocks = (course: Course, other: Course): number =>
  findMissing(course, other).flat().length;

/** Appends to each unit of a course the blocks that only `other` has there. */
export const addMissingCourseBlocks = (course: Course, other: Course): Course => {
  const missing = findMissing(course, other);
  const newUnits = other.units.slice(course.units.length).map((unit) => ({ ...unit, blocks: [] }));
  const units = [...course.units, ...newUnits].map((unit, index) => ({
    ...unit,
    blocks: [...unit.blocks, ...(missing[index] ?? [])],
  }));
  return { ...course, units };
};

/** Returns true if a stored version contains no work that `course` lacks, so that it need not be offered. */
export const isVersionCoveredByCourse = (draft: StoredDraft, course: Course): boolean => {
  const stored = tryParseCourse(draft.text);
  if (stored === null) return false;
  // A draft without an ID is from an earlier release, which did not record which versions were superseded. It counts as
  // covered if `course` has all its blocks.
  return draft.id === undefined
    ? countMissingCourseBlocks(course, stored) === 0
    : formatCourse(stored) === formatCourse(course);
};

/**
 * Lists the stored versions to offer as alternatives to the course shown: the latest, and then any others that are not
 * superseded, those with the most extra blocks first.
 */
export const findOtherVersions = (
  shown: Course,
  versions: readonly StoredDraft[],
): readonly OtherCourseVersion[] => {
  const shownText = formatCourse(shown);
  const rank = ({ course, isLatest }: OtherCourseVersion): number =>
    isLatest ? Number.MAX_SAFE_INTEGER : countMissingCourseBlocks(shown, course);
  return versions
    .flatMap((draft, index) => {
      const course = draft.isSuperseded ? null : tryParseCourse(draft.text);
      if (course === null || formatCourse(course) === shownText) return [];
      const isLatest = index === 0;
      return isLatest || !isVersionCoveredByCourse(draft, shown)
        ? [{ draft, course, isLatest }]
        : [];
    })
    .sort((a, b) => rank(b) - rank(a));
};
