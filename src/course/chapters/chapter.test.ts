import { expect, it } from 'vitest';
import { parseCourse } from '../course-text.ts';
import { formatCourse } from '../format-course.ts';
import { parseChapter } from './chapter.ts';
import { ownChapterAddress, readOwnChapter } from './link.ts';

const fence = (info, body = '') => `\`\`\`${info}\n${body}\n\`\`\`\n`;
const TEXT = `# Chapter: Quorums\n\nTwo *majorities* meet.\n\n## Why?\n${fence('figure abd/first-visit stops 2-4 stage', 'A write.\nfact: outcome c1 1 is ok')}`;

it('reads a chapter saved with a byte-order mark and Windows line ends like a clean one', () => {
  expect(parseChapter(`\ufeff${TEXT.replaceAll('\n', '\r\n')}`)).toEqual(parseChapter(TEXT));
  expect(parseChapter(TEXT)).toMatchObject({
    title: 'Quorums',
    summary: 'Two majorities meet.',
    parts: [
      { kind: 'text' },
      { anchor: 'why' },
      { line: 6, stops: [2, 4], shows: 'stage', caption: 'A write.', facts: [{ value: 'ok' }] },
    ],
  });
});

it.each([
  [fence('figure'), 'Name a story'],
  [fence('figure abd/first-visit large'), 'write only'],
  [fence('question', 'Why?\n- [ ] A\n- [ ] B'), 'exactly one'],
  [fence('explain', 'Why?'), 'model answer'],
  [fence('widget cap-prof'), 'cap-proof'],
])('names the line of a mistake in %j', (block, remedy) => {
  expect(() => parseChapter(`# Chapter: T\n\n${block}`)).toThrow(
    new RegExp(`^Line 3: .*${remedy}`),
  );
});

it('carries a lecturer’s chapter in a link, which a unit can name', () => {
  const address = ownChapterAddress(TEXT);
  const [, , version, payload] = address.split('/');
  expect(readOwnChapter(version, payload)).toEqual(parseChapter(TEXT));
  expect(() => readOwnChapter(version, payload.slice(0, -9))).toThrow('damaged or incomplete');
  const course = parseCourse(
    `# Course: C\n## One\nchapter: ${address}\n\nChapter: read it first.\n`,
  );
  expect(course.units[0]).toMatchObject({
    chapter: address,
    blocks: [{ text: 'Chapter: read it first.' }],
  });
  expect(parseCourse(formatCourse(course))).toEqual(course);
});
