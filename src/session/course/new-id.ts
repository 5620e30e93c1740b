import type { Course } from '../../course/course.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';

/** Returns a copy of an assignment with a new random ID. */
export const withNewAssignmentId = (course: Course): Course => ({
  ...course,
  id: hashOf([...crypto.getRandomValues(new Uint32Array(2))]),
});
