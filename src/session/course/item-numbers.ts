import { type Lesson, lessons } from '../../course/lessons/library.ts';

/**
 * The items that later releases inserted into the built-in course. Each list has one release's new items, by their
 * indexes in that release, including the lessons in `FOLDED`. In addresses, inserted items are numbered after the
 * existing ones, in this order, so that an older link still opens the same item.
 */
const INSERTIONS: readonly (readonly number[])[] = [
  [
    6, 10, 14, 24, 25, 26, 28, 36, 44, 45, 51, 52, 54, 59, 63, 65, 69, 70, 73, 75, 80, 84, 85, 90,
    93, 94, 96, 98, 103, 104, 106, 111, 112, 114, 115, 21, 22, 16, 17, 61, 62, 29, 33, 81, 82,
  ],
  [
    76, 77, 78, 79, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 121, 122, 123, 124, 125, 126, 127, 128,
    129, 130, 131, 132, 133, 134, 135,
  ],
  [6, 7, 38, 39, 69, 80, 105, 115, 128, 129, 130, 131],
  [
    4, 5, 6, 18, 19, 30, 31, 43, 44, 56, 57, 58, 69, 70, 71, 82, 83, 84, 85, 98, 99, 100, 125, 126,
    127, 138, 139, 152, 153, 182, 183, 184,
  ],
];

/**
 * The lessons that have been merged into chapters, by their indexes after all insertions. They are no longer items, but
 * keep their numbers in addresses.
 */
const FOLDED: ReadonlyMap<number, string> = new Map([
  [1, 'failure-models'],
  [25, 'logical-time'],
  [62, 'consistency-models'],
  [65, 'cap'],
  [79, 'sharding'],
  [132, 'quorums'],
  [137, 'flp'],
  [148, 'incidents'],
]);

const FIRST_RELEASE_COUNT = 71;

/**
 * Applies one release's insertions. `indexes` maps each item number to its index before the insertions, and the result
 * maps it to its index afterwards.
 */
const insert = (indexes: readonly number[], inserted: readonly number[]): readonly number[] => {
  const kept = [...Array(indexes.length + inserted.length).keys()].filter(
    (index) => !inserted.includes(index),
  );
  return [...indexes.flatMap((index) => kept[index] ?? []), ...inserted];
};

const isBuiltIn = (courseAddress: string): boolean => /^#\/course\/?$/.test(courseAddress);

const UNFOLDED_INDEXES = INSERTIONS.reduce(insert, [...Array(FIRST_RELEASE_COUNT).keys()]);

const withoutLessons = (index: number): number =>
  FOLDED.has(index) ? -1 : index - [...FOLDED.keys()].filter((each) => each < index).length;

const INDEXES = UNFOLDED_INDEXES.map(withoutLessons);

/** Returns the number by which an address names the item at an index. */
export const itemNumberAt = (courseAddress: string, index: number): number =>
  isBuiltIn(courseAddress) ? INDEXES.indexOf(index) + 1 || index + FOLDED.size + 1 : index + 1;

/**
 * Returns the index of the item that an address names by number, or -1 if the number belongs to a lesson that was
 * merged into a chapter.
 */
export const itemIndexOf = (courseAddress: string, number: number): number =>
  isBuiltIn(courseAddress) ? (INDEXES[number - 1] ?? withoutLessons(number - 1)) : number - 1;

/** Returns the lesson that a number names, if it is no longer an item of the built-in course. */
export const lessonOfRetiredItemNumber = (
  courseAddress: string,
  number: number,
): Lesson | undefined =>
  lessons.find(
    ({ id }) => isBuiltIn(courseAddress) && id === FOLDED.get(UNFOLDED_INDEXES[number - 1] ?? -1),
  );
