import type { Course } from '../../course/course.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';

/** Returns an assignment under an ID that no other has. */
export const withNewId = (course: Course): Course => ({
  ...course,
  id: hashOf([...crypto.getRandomValues(new Uint32Array(2))]),
});
