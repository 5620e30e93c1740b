import fc from 'fast-check';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { slideBlocksOf } from '../../../course/course.ts';
import { parseCourse } from '../../../course/course-text.ts';
import { formatCourse } from '../../../course/format-course.ts';
import { checkSlide } from '../../../course/lecture/check-slide.ts';
import { splitSlide } from '../../../course/lecture/slide-block.ts';
import { checksumOf } from '../../../course/student-copy.ts';
import { SlideBody } from './SlideBody.tsx';

const inFile = (body: string) => parseCourse(`# Course: A\n\`\`\`slide B\n${body}\n\`\`\`\n`);

const markupOf = (text: string): string =>
  renderToStaticMarkup(<SlideBody markdown={splitSlide(text).markdown} />)
    .replace(/<\/?(?:div|thead|tbody)[^>]*>| tabindex="0"| start="1"/g, '')
    .replaceAll('&amp;', '&');

/** Returns the markup of a slide, which must be the same in the editor, in a file and after saving. */
const show = (body: string): string => {
  const typed = markupOf(`B\n${body}`);
  for (const course of [inFile(body), parseCourse(formatCourse(inFile(body)))])
    expect(markupOf(slideBlocksOf(course)[0].text)).toBe(typed);
  return typed;
};

test.each(['\n', '\r\n', '  \n', '\\\n', '\u00a0\n', '\v', '\u2028'])(
  'lines that end in %j stay lines',
  (end) => expect(show(['One', 'Two', 'Three'].join(end))).toBe('<p>One<br/>Two<br/>Three</p>'),
);

test.each(['- ', '*\t', '•\t', '•', '\t•\t', '· ', '·      ', '\uf0b7\t', '▪ ', '➢', '– ', 'Ø\t'])(
  'the bullet %j makes a list',
  (bullet) =>
    expect(show(`Intro\n${bullet}One\n${bullet}Two`)).toBe(
      '<p>Intro</p><ul><li>One</li><li>Two</li></ul>',
    ),
);

test.each([
  ['•\tA\no\tB\n§\tC', '<ul><li>A<ul><li>B<ul><li>C</li></ul></li></ul></li></ul>'],
  ['•\tA\n\t◦\tB', '<ul><li>A<ul><li>B</li></ul></li></ul>'],
  ['1.\tA\n1.\tB', '<ol><li>A</li><li>B</li></ol>'],
  ['1. A\n2014. B', '<ol><li value="1">A</li><li value="2014">B</li></ol>'],
  ['0. A', '<ol start="0"><li>A</li></ol>'],
  ['a)\tA\nb)\tB', '<p>a)\tA<br/>b)\tB</p>'],
  ['§ 5.4\no is a letter', '<p>§ 5.4<br/>o is a letter</p>'],
  ['~~~\n•\ta\tb\nc\td\n~~~', '<pre translate="no">•\ta\tb\nc\td</pre>'],
])('%j keeps its structure', (body, markup) => expect(show(body)).toBe(markup));

test('a spreadsheet’s rows become a table, with its empty cells and bars', async () => {
  const body = 'Before\n\tRaft\tABD\nRounds\t1\t|Q|\nLeader\tyes\t\nAfter';
  expect(show(body).replace(/<\/t[dhr]>/g, '')).toBe(
    '<p>Before</p><table><tr><th><th>Raft<th>ABD<tr><td>Rounds<td>1<td>|Q|<tr><td>Leader<td>yes<td></table><p>After</p>',
  );
  expect((await checkSlide({ text: `B\n${body}\n\n| a |\n|-|\n| 1 | 2 |` })).problem).toMatch(
    /^Line 10: /,
  );
});

test.each(['\t', '\v', '\u2028'])(
  'a slide’s %j leaves the checksum that stored hand-ins have',
  (gap) => expect(checksumOf(inFile(`a${gap}b\nc${gap}d`))).toBe(checksumOf(inFile('a b\nc d'))),
);

test.each([
  '3*f+1 servers, of which 2*f+1 answer',
  'n*(n-1) and (n+1)*2, 2**f and 2**g',
  '$x^*$ and $q_1 \\cap q_2^*$',
  'a &rarr; b',
  '~~wrong~~',
  '[^1]: Lamport',
  '[1]: Lamport',
  '[1]: https://example.org',
  '![A picture](a.png)',
])('%j stays as typed', (body) =>
  expect(show(body).replace(/<\/?a[^>]*>/g, '')).toBe(`<p>${body}</p>`),
);

test.each([
  '**Term** a',
  '> **Term** a',
  '- **Term** a',
  'a\n**Term** b',
  '| a |\n|---|\n| **Term** |',
])('%j begins a line or a cell in bold', (body) => expect(show(body)).toMatch(/<(b|strong)>Term</));

test('a task list keeps its boxes', () =>
  expect(show('- [x] Done')).toBe('<ul><li>[x] Done</li></ul>'));

test('emphasis and a link by reference still work', () =>
  expect(show('*Predict:* **2*f+1** in [Raft]\n\n[raft]: #/raft')).toBe(
    '<p><em>Predict:</em> <strong>2*f+1</strong> in <a href="#/raft" rel="noreferrer">Raft</a></p>',
  ));

test('any pasted lines keep every word, each on a line of its own', () => {
  const start = fc.constantFrom(
    '',
    '',
    '\t',
    '- ',
    '•\t',
    '\t•',
    'o\t',
    '1. ',
    '> ',
    '[^1]: ',
    '[a]: ',
  );
  const end = fc.constantFrom('', '', '  ', '\tcell', '\t\tcell', ' 2*f', '\n', ' $x$', ' ~~a~~');
  fc.assert(
    fc.property(fc.array(fc.tuple(start, end), { minLength: 1 }), (lines) => {
      const body = lines.map(([before, after], index) => `${before}word${index}${after}`);
      const shown = show(body.join('\n'))
        .split(/<\/?(?:br|p|li|tr|pre)\b|\n/)
        .flatMap((line) => line.match(/word\d+/g)?.join() ?? []);
      expect(shown).toEqual(lines.map((_, index) => `word${index}`));
    }),
    { seed: 1, numRuns: 100 },
  );
});

test('a terminal’s colour codes change nothing', () => {
  const body = '- **One**\n| a | b |\n|-|-|\n| 1 | 2 |\nfigure: quorums N=3';
  const coloured = body.replace(/.+/g, '\u001b[1;32m$&\u001b[0m\u001b[K');
  expect(formatCourse(inFile(coloured))).toBe(formatCourse(inFile(body)));
  expect(splitSlide(`\u001b[31mB\n${coloured}`)).toEqual(splitSlide(`B\n${body}`));
});

test.each(['- ', '> ', '-\t'])('1,900 nested %j give a message, and stay text', async (marker) => {
  const body = `${marker.repeat(1_900)}x`;
  expect((await checkSlide({ text: `B\n${body}` })).problem).toMatch(/^Line 2: .*nested 100 deep/);
  expect(show(body)).toMatch(/^<p>.*x<\/p>$/);
});
