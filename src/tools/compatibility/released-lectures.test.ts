// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { itemBlocksOf } from '../../course/course.ts';
import { formatCourse } from '../../course/format-course.ts';
import { listBuiltInLectures } from '../../course/lecture/library.ts';
import { textSlidesOf } from '../../course/lecture/text-slides.ts';
import { copyLecture, listLectures } from '../../session/lecture/stored-lectures.ts';
import { mergeSlides } from '../../standalone/slides.ts';
import files from './released/files-9a1875c5.json';

afterEach(() => localStorage.clear());

// A tab stores its place as an index among these slides.
it.each([
  ['ready-replication.txt', 42, 28, 'Latency and failover'],
  ['ready-raft.txt', 44, 7, 'Two RPCs'],
  ['ready-eventual-consistency.txt', 35, 5, 'Gossip'],
  ['copied-lecture-link.txt', 44, 7, 'Two RPCs'],
])('numbers the slides of %s as release 1.2.0 did', (name, count, number, title) => {
  const course = readCourse(files[name]);
  const items = itemBlocksOf(course).map(({ link }) => ({ address: link }));
  const slides = mergeSlides(items, textSlidesOf(course));
  expect(slides).toHaveLength(count);
  expect(slides[number - 1]).toMatchObject({ address: `#/slide/${number}`, title });
});

it('keeps a released copy beside a copy of the rewritten lecture', () => {
  const stored = JSON.parse(files['local-storage-copied-lecture.json'])['quorate.courses'];
  localStorage.setItem('quorate.courses', stored);
  const [{ text, title }] = JSON.parse(stored);
  const rewritten = listBuiltInLectures().find((lecture) => lecture.title === title);
  expect(copyLecture(rewritten).title).toBe(`${title} (2)`);
  expect(formatCourse(listLectures()[1].course)).toBe(text);
});
