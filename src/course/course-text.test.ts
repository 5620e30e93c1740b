import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { courseAddress, readCourse, readCourseAddress } from './address.ts';
import { createAssignment, EMPTY_UNIT, itemBlocksOf } from './course.ts';
import { parseCourse } from './course-text.ts';
import { addItem, moveBlock } from './edits.ts';
import { formatCourse } from './format-course.ts';
import { loadCourse } from './load-course.ts';
import { HOMEWORK, OWN_STORY, storyLink } from './testing/homework.ts';

const course = parseCourse(HOMEWORK);
const address = courseAddress(course);

test.each([
  ['Windows line ends', `\ufeff${HOMEWORK.replaceAll('\n', '\r\n')}`],
  ['a numbered list', HOMEWORK.replaceAll('- ', '1. ')],
  ['no bullets', HOMEWORK.replaceAll('- ', '')],
  ['a word processor’s bullets', HOMEWORK.replaceAll('- ', '•\t').replaceAll(' ', '\u00a0')],
  ['whole addresses', HOMEWORK.replaceAll('- ', '- https://example.org/#/')],
  ['a Markdown fence', `Here it is:\n\`\`\`\n${HOMEWORK}\`\`\``],
  [
    'only its link, damaged by mail',
    `<https://example.org/${address.slice(0, 30)}\n${address.slice(30)}>.`,
  ],
])('a course file may have %s', (_, text) => {
  expect(formatCourse(readCourse(text))).toBe(formatCourse(course));
});

test('text that looks like syntax stays text', () => {
  const word = fc.constantFrom(
    '##',
    '-',
    '1.',
    'and/or',
    '//',
    '\\',
    '```',
    'widget:',
    'version: 2',
    '# Course:',
    'word',
  );
  const line = fc.array(word, { minLength: 1 }).map((words) => words.join(' '));
  fc.assert(
    fc.property(line, line, (description, text) => {
      const written = {
        ...course,
        description,
        units: [{ ...EMPTY_UNIT, title: text, blocks: [{ kind: 'text', text }] }],
      };
      expect(readCourseAddress(courseAddress(written))).toEqual(written);
    }),
  );
});

test.each([
  [`${HOMEWORK}version: 2`, /Line 5: .*format 1, not "2"/],
  [`${HOMEWORK}widget: cap-prof`, /Line 5: .*Did you mean "cap-proof"/],
  [`${HOMEWORK}- raft/nothing\n- exercise/electon`, /Line 5: .*\nLine 6: .*"election"/],
  [`${HOMEWORK}- abd/first-visit?t=1`, /Line 5: .*appears twice/],
  [HOMEWORK + '- raft/figure-8\n'.repeat(200), /200 items/],
  [HOMEWORK + 'x'.repeat(60_000), /60,000 characters/],
  [OWN_STORY, /This file is a story/],
  [address.slice(0, -12), /truncated/],
  [address.replace('/1/', '/2/'), /newer version/],
])('invalid course %# is refused with its cause', async (text, message) => {
  await expect(async () => loadCourse(readCourse(text))).rejects.toThrow(message);
});

test('a repeated exercise gets a new seed, an own story a new title, and a library story an error', async () => {
  const own = await storyLink(OWN_STORY);
  let edited = createAssignment('Week 2', []);
  for (const link of [own, own, '#/exercise/election?seed=1', '#/exercise/election?seed=1'])
    edited = await addItem(edited, 0, link);
  expect((await loadCourse(edited)).items).toMatchObject([
    { title: 'One crash' },
    { title: 'One crash (2)' },
    { topic: 'Seed 1' },
    { topic: 'Seed 2' },
  ]);
  await expect(addItem(course, 0, '#/abd/first-visit')).rejects.toThrow('already in');
});

test('an item moves within its unit and across the boundary', () => {
  const twoUnits = parseCourse(`${HOMEWORK}## Next\n- lesson/cap`);
  expect(itemBlocksOf(moveBlock(twoUnits, 0, 0, 1)).map(({ line }) => line)).toEqual([3, 2, 4, 6]);
  expect(moveBlock(twoUnits, 0, 2, 1).units[1].blocks).toMatchObject([{ line: 4 }, { line: 6 }]);
  expect(moveBlock(twoUnits, 0, 0, -1)).toBe(twoUnits);
});

test('the example in the manual loads', async () => {
  const page = readFileSync(new URL('../docs/formats.md', import.meta.url), 'utf8');
  const { items } = await loadCourse(parseCourse(/```course\n(.*?)```/s.exec(page)[1]));
  expect(items.map(({ kind }) => kind)).toEqual(['story', 'lesson', 'exercise', 'challenge']);
});
