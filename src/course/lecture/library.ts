import type { Course } from '../course.ts';
import { parseCourse } from '../course-text.ts';
import choosingADesign from './texts/choosing-a-design.txt?raw';
import eventualConsistency from './texts/eventual-consistency.txt?raw';
import raft from './texts/raft.txt?raw';
import replication from './texts/replication.txt?raw';

/** Lists the lectures that come with Quorate, in teaching order. */
export const listBuiltInLectures = (): readonly Course[] =>
  [replication, raft, eventualConsistency, choosingADesign].map((text) => parseCourse(text));
