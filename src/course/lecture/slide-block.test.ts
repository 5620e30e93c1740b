import fc from 'fast-check';
import { expect, test } from 'vitest';
import { detectFileKind } from '../../scenario/files/file-kind.ts';
import { courseAddress, readCourse, readCourseAddress } from '../address.ts';
import { EMPTY_UNIT, slideBlocksOf } from '../course.ts';
import { parseCourse } from '../course-text.ts';
import { addItem, moveBlock } from '../edits.ts';
import { startOfLecture } from '../export/starts.ts';
import { formatCourse } from '../format-course.ts';
import { loadCourse } from '../load-course.ts';
// The file and its link stand for those that users already have. Never regenerate them.
import FILE from '../testing/slides-version-1.txt?raw';
import LINK from '../testing/slides-version-1-link.txt?raw';
import { checkSlide } from './check-slide.ts';
import { textSlidesOf } from './text-slides.ts';

const course = parseCourse(FILE);
const withBlocks = (blocks) => ({ ...course, units: [{ ...EMPTY_UNIT, blocks }] });
const textsOf = (lecture) => slideBlocksOf(lecture).map(({ text }) => text);

test.each([
  ['file', FILE],
  ['link', LINK],
])('a stored %s exports its slides in order, with its figures’ protocols', async (_, text) => {
  const { protocols, slides } = startOfLecture(await loadCourse(readCourse(text)));
  expect(protocols).toEqual(['abd', 'raft']);
  expect(slides.map(({ paragraphs, title }) => title || paragraphs[0])).toEqual([
    'Roles',
    'Three roles',
    'Two RPCs',
    'A register',
    'Logs',
    'Plain **text**.',
    'A split vote',
    'A counterexample',
  ]);
  expect(slides[1].markdown).toContain('votes.\n  - It needs a *majority*.\n\n> A term');
  expect(textsOf(readCourse(text))).toEqual(textsOf(course));
});

test.each([
  ['a BOM and CRLF', `\ufeff${FILE.replaceAll('\n', '\r\n')}`],
  ['CR alone', FILE.replaceAll('\n', '\r')],
  ['indentation', FILE.replace(/^/gm, '     ')],
  ['tabs', FILE.replace(/^/gm, '\t')],
  ['trailing spaces', FILE.replace(/$/gm, ' \t ')],
  ['no-break spaces', FILE.replaceAll(' ', '\u00a0')],
  ['another spelling', FILE.replaceAll('`slide', '` Slide:')],
  ['blank lines below titles', FILE.replace(/`slide.*/g, '$&\n\n')],
  ['front matter', `---\ntitle: Week 1\n---\n${FILE}`],
  ['a fence around it', `Here it is:\n\`\`\`markdown\n${FILE}\`\`\`\nEnjoy.`],
])('a file with %s has the same slides', (_, text) => {
  expect(detectFileKind(text)).toBe('course');
  expect(formatCourse(parseCourse(text))).toBe(formatCourse(course));
});

const FRAGMENTS = [
  '\n',
  '\n',
  '\n',
  '\r\n',
  ' ',
  '\t',
  '\u00a0',
  '\u200b',
  '\u2028',
  '`',
  '```',
  '````',
  '~~~',
  '```slide ',
  'slide',
  ':',
  '## ',
  '# Course: ',
  '- ',
  '| ',
  '---',
  '\\',
  '//',
  'version: 2',
  'abd/first-visit',
  '<b>',
  '日本語',
];
const randomText = fc
  .array(fc.constantFrom(...FRAGMENTS), { maxLength: 30, size: 'max' })
  .map((parts) => parts.join(''));
const visible = (text: string): string => text.replace(/[\s\u200b]/g, '');

test('any slides survive a link, and no text beside them becomes a slide or an item', () => {
  const block = fc.record({ kind: fc.constantFrom('slide', 'text'), text: randomText });
  fc.assert(
    fc.property(fc.array(block), (blocks) => {
      const typed = withBlocks(blocks);
      const opened = readCourseAddress(courseAddress(typed, 'edit'));
      expect(textsOf(opened).map(visible)).toEqual(textsOf(typed).map(visible));
      expect(opened.units[0].blocks.map(({ text }) => visible(text)).join('')).toBe(
        blocks.map(({ text }) => visible(text)).join(''),
      );
      expect(formatCourse(opened)).toBe(formatCourse(typed));
    }),
    { seed: 1, numRuns: 200 },
  );
});

test('a fence that an earlier release stored as text stays text', () => {
  expect(
    textSlidesOf(parseCourse('# Course: A\n## B\n\\```slide C\n\n\\- **d**\n\n\\```\n')),
  ).toEqual([
    { title: 'B', paragraphs: ['```slide C', '- **d**', '```'], itemCount: 0, opensPart: true },
  ]);
});

test('slides survive a move and a new item', async () => {
  const edited = await addItem(moveBlock(course, 0, 0, 1), 0, '#/raft/figure-8');
  const [first, second, ...others] = textsOf(course);
  expect(textsOf(parseCourse(formatCourse(edited)))).toEqual([second, first, ...others]);
});

test.each([
  ['```slide A\ntext\n- abd/first-visit', 'Line 2: This slide is not closed'],
  ['```slide A\n```slide B\n```', 'Line 2: This slide is not closed'],
  ['```slide A\n```figure raft/figure-8\n```\n```', 'Line 3: The slide from line 2 is still open'],
  ['```slide A\n```\ncode\n```\n```', 'Line 5: This fence starts no slide'],
  ['```silde A\ntext\n```', 'Line 2: This fence starts no slide'],
])('reports the fence in %j', (text, message) => {
  expect(detectFileKind(`# Course: A\n${text}`)).toBe('course');
  expect(() => parseCourse(`# Course: A\n${text}`)).toThrow(message);
});

test.each([
  ['figure: raft/figure-88', 'figure-88'],
  ['figure: photo.png', 'photo'],
  ['figure:', 'Unknown figure'],
  ['figure: raft/figure-8 stops 2-5', 'Unknown figure'],
  ['figure: raft/figure-8 stop 0', 'has stops 1 to'],
  ['figure: raft/figure-8 stop 99', 'has stops 1 to'],
  ['figure: raft/figure-8 “Mesages”', 'Did you mean "Messages"'],
  ['figure: states rafts', 'no protocol'],
  ['figure: states raft "Log entyr"', 'Did you mean "Log entry"'],
  ['figure: states raft\nfigure: states raft', 'one figure'],
  ['caption: Alone', 'no figure'],
  ['Text\n\n| a | b |\n|-|-|\n| 1 | 2 | 3 |', 'has 3 cells'],
  ['[a]: #/raft\n\n- x\n\n\n| a | b |\n|-|-|\n| b |', 'has 1 cell'],
  ['> a | b\n> --|--\n> 1 | 2 | 3', 'has 3 cells'],
  ['| a | b |\n| --- |', 'each column'],
  ['| a | b |\n| 1 | 2 |', 'each column'],
])('reports the last line of %j, and keeps the text', async (body, message) => {
  const parsed = parseCourse(`# Course: A\n~~~slide B\n\n${body}\n~~~`);
  expect(formatCourse(parsed)).toContain(body);
  await expect(loadCourse(parsed)).rejects.toThrow(
    new RegExp(`^Line ${3 + body.split('\n').length}: .*${message}`),
  );
});

test.each(['|R| + |W| > |N|', '| | b |\n|-|-:|\n| x \\| y | |', '~~~\n| a |\n| b |\n~~~'])(
  'accepts the bars in %j',
  async (body) => {
    expect(await checkSlide({ text: `A\n${body}` })).toEqual({});
  },
);
