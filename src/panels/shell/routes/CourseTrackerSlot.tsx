import { useCourseContext } from '../../../session/course/context.ts';
import { lastAssignment } from '../../../session/course/last-assignment.ts';
import { standalone } from '../../../standalone/page.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';

const CourseFollower = lazyComponent(
  async () => (await import('../../learn/course/CoursePositionTracker.tsx')).CoursePositionTracker,
);

const AssignmentReminder = lazyComponent(
  async () => (await import('../../learn/course/AssignmentReminder.tsx')).AssignmentReminder,
);

/**
 * Loads the code that tracks a course or lesson, once one has been opened. Outside a course, it shows a reminder of the
 * last assignment, if any. It must be rendered directly before `Shell`.
 */
export const CourseTrackerSlot = () => {
  const isInCourse = useCourseContext(({ course, lesson }) => (course ?? lesson) !== null);
  if (standalone) return null;
  if (isInCourse) return <CourseFollower />;
  const path = lastAssignment();
  return path && <AssignmentReminder path={path} />;
};
