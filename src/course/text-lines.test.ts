import fc from 'fast-check';
import { expect, it } from 'vitest';
import { createAssignment, EMPTY_UNIT } from './course.ts';
import { parseCourse } from './course-text.ts';
import { formatCourse } from './format-course.ts';

const LINES = [
  'Plain words.',
  '- a bullet',
  'raft/figure-8',
  '## no heading',
  '// no comment',
  'C:\\',
  '\\',
  '```slide',
  'reading: none',
  'chapter: quorums',
  '1.',
  '-',
];
const line = fc.constantFrom(...LINES);
const text = fc
  .tuple(line, fc.array(fc.tuple(fc.constantFrom('\n', '\n\n'), line), { maxLength: 3 }))
  .map((parts) => ({ kind: 'text', text: parts.flat(2).join('') }));
const slide = fc.constant({ kind: 'slide', text: 'Title\nBody' });

it('keeps the lines of each text, and keeps texts apart', () => {
  const property = fc.property(fc.array(fc.oneof(text, slide), { maxLength: 5 }), (blocks) => {
    const course = { ...createAssignment('A', []), units: [{ ...EMPTY_UNIT, blocks }] };
    expect(parseCourse(formatCourse(course)).units[0].blocks).toMatchObject(blocks);
  });
  fc.assert(property, { numRuns: 300, seed: 1 });
});

it('joins wrapped lines, and reads a last backslash as text', () => {
  const { blocks } = parseCourse('# Course: A\n## B\nOne\ntwo\\\nthree\\\n```slide C\n```')
    .units[0];
  expect(blocks).toMatchObject([{ text: 'One two\nthree\\' }, { kind: 'slide' }]);
});
