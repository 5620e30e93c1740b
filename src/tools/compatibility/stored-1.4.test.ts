// @vitest-environment happy-dom
// Release 1.4.0 (b43812f9) wrote these files and gave these results. Never regenerate them.
import { afterEach, expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { readChallengeAddress } from '../../course/challenges/address.ts';
import { parseChapter } from '../../course/chapters/chapter.ts';
import { readOwnChapter } from '../../course/chapters/link.ts';
import { readDesignAddress } from '../../course/design/address.ts';
import { judgeDesign } from '../../course/design/judge-design.ts';
import { listJudged, timeMillisOf } from '../../course/design/objective.ts';
import { loadCourse } from '../../course/load-course.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readView } from '../../scenario/links/view.ts';
import { listCourseItemVisits } from '../../session/course/visits.ts';
import files from './released/files-b43812f9.json';
import { cells, designs, paired, views } from './released/results-b43812f9.json';
import { runCommand } from './testing/command.ts';
import { pinPairedLink } from './testing/paired-steps.ts';
import { pinsOfLink } from './testing/run-pin.ts';

const open = (text) => loadCourse(readCourse(text));
const reportOf = async (line) => JSON.parse((await runCommand(`${line} --json`, files)).output);
/** Titles and sentences may be reworded. */
const parseWithoutWords = (text) =>
  JSON.parse(text, (key, value) =>
    ['sentence', 'text', 'title'].includes(key) ? undefined : value,
  );

afterEach(() => localStorage.clear());

it.each([
  ['rules-off-from.json', '820b53ee74d16b9e'],
  ['min-in-sync.json', 'cd6cbe5958ba9a94'],
])('runs %s as before', async (name, fingerprint) => {
  expect(await reportOf(`sim ${name}`)).toMatchObject({ fingerprint });
});

it.each([
  ['rules-off-from-report.json', 'sim rules-off-from.story'],
  ['safeguards-report.json', 'sim kept-safe.story --until 3s --why'],
])('repeats %s', async (name, line) => {
  expect(await reportOf(line)).toMatchObject(parseWithoutWords(files[name]));
});

it.each(views)('opens the shared view $name as it was sent', async ({ link, pins, view }) => {
  expect(readView(link)).toMatchObject(view);
  expect(await pinsOfLink(link)).toBe(pins);
});

it.each(paired)('keeps both runs and every step of $name', async ({ link, runs, steps }) => {
  expect(await pinPairedLink(link)).toEqual({ runs, steps });
});

it('opens both slides of a lecture about a rule', async () => {
  const { items } = await open(files['rule-lecture.txt']);
  expect(items.map(({ address }) => address)).toEqual(
    ['first-slide', 'play-without-it'].map((name) => views.find((each) => each.name === name).link),
  );
});

it('opens the runs of a saved table of failures', async () => {
  const links = JSON.parse(files['failure-table.json']).rows.map(
    (row) => row.cells[0].results[0].link,
  );
  expect(await Promise.all(links.map(pinsOfLink))).toEqual(cells);
});

it.each(designs)(
  'reads and judges the design $name as before',
  async ({ link, read, verdicts }) => {
    const { attempt, problem } = readDesignAddress(link);
    const { judge: _, ...named } = read.problem;
    expect({ attempt, problem }).toMatchObject({ ...read, problem: named });
    const design = attempt?.design ?? problem.start;
    const judged = { ...problem, requirements: listJudged(problem) };
    const report = await judgeDesign(await loadProtocol(design.protocol), judged, design);
    const found = report.verdicts.map(({ isMet }) => (isMet ? 'met' : 'unmet'));
    expect(found.concat(timeMillisOf(problem, report) ?? []).join(' ')).toBe(verdicts);
  },
);

it.each(['assignment.txt', 'assignment-copy.txt', 'assignment-link.txt'])(
  'matches %s with its hand-in',
  async (name) => {
    const { checksum, items } = await open(files[name]);
    expect([checksum, items.length]).toEqual(['c3e0e728', 5]);
  },
);

it('gives the hand-in the same marks', async () => {
  const { output } = await runCommand('course mark assignment.txt hand-in.json --csv -', files);
  // The columns before File hold no comma.
  const marksIn = (csv) => csv.trim().split('\n').at(-1).split(',').slice(0, 10);
  expect(marksIn(output)).toEqual(marksIn(files['marks.csv']));
});

it('restores a student’s marks from the browser', async () => {
  const stored = JSON.parse(files['local-storage-student.json']);
  const { items } = await open(JSON.parse(stored['quorate.assignment']).address);
  const work = Object.fromEntries(JSON.parse(stored['quorate.results.639eab81']));
  const marks = await Promise.all(items.slice(0, 3).map((item) => item.mark(work[item.key])));
  expect(marks.map(([{ score }]) => score)).toEqual([1, 0, 0.23]);
});

it('restores a reader’s place from the browser', () => {
  for (const [key, text] of Object.entries(JSON.parse(files['local-storage-visits.json'])))
    localStorage.setItem(key, text);
  expect(listCourseItemVisits()).toEqual([{ key: 'chapter/time', section: 'Happens-before' }]);
});

it('reads the moves of an unfinished challenge', async () => {
  expect(await readChallengeAddress(files['challenge-moves-link.txt'].trim())).toMatchObject({
    moves: ['c2 get x to n1'],
  });
});

it('reads the same widget from a chapter’s file and its link', () => {
  const { parts } = readOwnChapter(...files['chapter-link.txt'].trim().split('/').slice(2));
  expect(parts).toEqual(parseChapter(files['chapter.md']).parts);
  expect(parts.at(-1)).toMatchObject({ kind: 'widget', name: 'three-histories' });
});

it('runs a protocol that declares the release’s new members', async () => {
  expect(
    await reportOf('sim new-members/playground --protocol new-members.ts --until 1s'),
  ).toMatchObject({ events: 15 });
});
