import { strFromU8, unzipSync } from 'fflate';
import { parse } from 'gift-pegjs';
import { expect, test } from 'vitest';
import { createAssignment } from '../course.ts';
import { loadCourse } from '../load-course.ts';
import { OWN_STORY, storyLink } from '../testing/homework.ts';
import { formatGift } from './gift.ts';
import { createScormPackage } from './scorm-package.ts';
import { formatWorksheet } from './worksheet.ts';

const story = OWN_STORY.replace('"Yes"', '"%50% {x=1} ~ #2 -> <img>"');
const course = await loadCourse(createAssignment('Q&A <img>', [await storyLink(story)]));

test('GIFT syntax and HTML in an option stay text', async () => {
  expect(parse(await formatGift(course))[1].choices).toMatchObject([
    { isCorrect: true, weight: null, text: { text: '&#37;50% {x=1} ~ #2 -&gt; &lt;img&gt;' } },
    { isCorrect: false, feedback: { text: 'ABD needs only a majority.' } },
  ]);
});

test('a worksheet reveals the outcome only in its answer key', async () => {
  const [sheet, key] = (await formatWorksheet(course, true)).split('<section id="key">');
  expect(sheet).toContain('n1 crashes.');
  expect(sheet).not.toMatch(/<img>|majority|is complete/);
  expect(key).toMatch(/\(a\) %50%.*Two replicas are a majority/);
});

test('a SCORM manifest lists exactly the packaged files, without the service worker', () => {
  const site = new Map([
    ['index.html', '<html>'],
    ['assets/a.js', ''],
    ['sw.js', ''],
    ['assets/lab-1.webp', ''],
    ['assets/rumour-dark-1.webp', ''],
  ]);
  const { 'imsmanifest.xml': bytes, ...files } = unzipSync(createScormPackage(course, site));
  const manifest = strFromU8(bytes);
  expect(Object.keys(files)).toEqual(['index.html', 'assets/a.js', 'assets/rumour-dark-1.webp']);
  expect(manifest.match(/(?<=<file href=")[^"]+/g)).toEqual(Object.keys(files));
  expect(manifest).toContain('<title>Q&amp;A &lt;img&gt;</title>');
});

test('the pass mark is in the package’s page and not in its manifest', () => {
  const site = new Map([
    ['index.html', '<html data-scorm="#/course" data-pass-mark="90" lang="en">'],
  ]);
  const files = unzipSync(createScormPackage(course, site, 60));
  expect(strFromU8(files['imsmanifest.xml'])).not.toContain('masteryscore');
  expect(strFromU8(files['index.html'])).toMatch(
    /^<html data-scorm="[^"]+" data-pass-mark="60" data-python="absent" lang="en">$/,
  );
});

test('every numeric GIFT answer has a tolerance, without which Moodle refuses 0', async () => {
  const exercises = await loadCourse(createAssignment('Zero', ['#/exercise/failover?seed=1']));
  const answers = (await formatGift(exercises)).match(/^#\d.*/gm);
  expect(answers).toContain('#0:0');
  expect(answers.filter((answer) => !/^#\d+:0$/.test(answer))).toEqual([]);
});

test('GIFT asks for each number by itself, and names it', async () => {
  const sizes = await loadCourse(createAssignment('Sizes', ['#/exercise/quorum-sizes?seed=1']));
  const parts = parse(await formatGift(sizes)).filter(({ stem }) => /enter only/.test(stem?.text));
  expect(
    parts.map(({ stem, choices }) => [/only (.*?)\./.exec(stem.text)[1], choices.number]),
  ).toEqual([
    ['number 1 of 2 (W)', 10],
    ['number 2 of 2 (R)', 7],
  ]);
});

test('a question without a caption is printed once, with the faults and requests that it is about', async () => {
  const text = OWN_STORY.replace(
    'crash n1 "n1 crashes."',
    'crash n1, cut n2>n3, c1 put y=2 to n2 "Does the write succeed?"',
  );
  const bare = await loadCourse(createAssignment('Week 1', [await storyLink(text)]));
  const [sheet] = (await formatWorksheet(bare)).split('<section id="key">');
  expect(sheet.match(/Does the write/g)).toHaveLength(1);
  expect(sheet).toMatch(/c1’s put y=2.*Cannot reach.*<td>n1<\/td><td>Down/);
});
