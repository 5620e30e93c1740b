// @vitest-environment happy-dom
// Release 1.7.0 (1234feef) wrote these lectures, and showed this many screens. Never regenerate them.
import { expect, it, onTestFinished } from 'vitest';
import { courseAddress, readCourse } from '../../course/address.ts';
import { presentLecture, pressUntilLectureEnds } from '../../panels/testing/remote.tsx';
import { shownSlide } from '../../session/lecture/slides.ts';
import files from './released/files-1234feef.json';

it.each([
  ['lecture.txt', [5, 9, 12, 7, 11]],
  ['lecture-other-run.txt', [1, 1]],
])('takes as many presses for each slide of %s', { timeout: 600_000 }, async (name, counts) => {
  // A press leaves each screen, the last one too.
  const presses = new Map();
  const countPress = () => {
    const { address } = shownSlide();
    presses.set(address, (presses.get(address) ?? 0) + 1);
  };
  addEventListener('keydown', countPress, true);
  onTestFinished(() => removeEventListener('keydown', countPress, true));
  await presentLecture(courseAddress(readCourse(files[name])));
  await pressUntilLectureEnds('PageDown');
  expect([...presses.values()]).toEqual(counts);
});
