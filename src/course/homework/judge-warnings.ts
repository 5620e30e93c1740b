import { itemBlocksOf } from '../course.ts';
import type { LoadedCourse } from '../load-course.ts';

/** Returns a warning for each marked design problem that has the first judge only because its link names none. */
export const warnAboutJudges = (course: LoadedCourse): readonly string[] => {
  const blocks = itemBlocksOf(course);
  return course.items
    .filter(
      ({ address, kind }, index) =>
        kind === 'design' && /[?&]judge=1\b/.test(address) && !blocks[index]?.link.includes('?'),
    )
    .map(
      ({ title }) =>
        `Warning about “${title}”: its link names no judge, so it is marked by judge 1, which tries fewer runs. In a new assignment, add ?judge=2 to the link. If students have begun, leave it as it is, so that their marks do not change.`,
    );
};
