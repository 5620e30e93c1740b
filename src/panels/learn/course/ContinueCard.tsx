import { COURSE_HOME, loadBuiltInCourse } from '../../../course/built-in-address.ts';
import { useAsync } from '../../common/use-async.ts';
import { StoryLink } from '../../run/free-play/StoryLink.tsx';
import { continueLinkOf } from './continue-link.ts';
import { listBuiltInCourse } from './open-course.ts';
import { computeStudentCourseState } from './use-course.ts';

const findLink = async () => {
  const { next } = await computeStudentCourseState(
    await listBuiltInCourse(loadBuiltInCourse()),
    COURSE_HOME,
    '',
  );
  return next && !next.isStart ? continueLinkOf(COURSE_HOME, next) : null;
};

/** The "Continue the course" entry in the Try this tab, which takes a returning student to where they stopped. */
export const ContinueCard = () => {
  const { value: link } = useAsync(findLink);
  return link && <StoryLink href={link.href} title="Continue the course" summary={link.title} />;
};
