// Release 1.3.0 (f81e6c70) wrote these files and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { parseChapter } from '../../course/chapters/chapter.ts';
import { loadFigureRun } from '../../course/chapters/embeds.ts';
import { readOwnChapter } from '../../course/chapters/link.ts';
import { slideBlocksOf } from '../../course/course.ts';
import { readDesignAddress } from '../../course/design/address.ts';
import { loadCourse } from '../../course/load-course.ts';
import { decodeState } from '../../course/platforms/saved-state.ts';
import { readView } from '../../scenario/links/view.ts';
import files from './released/files-f81e6c70.json';
import { cells, courses, designs, views } from './released/results-f81e6c70.json';
import { runCommand } from './testing/command.ts';
import { pinOf, pinsOfLink } from './testing/run-pin.ts';

const argumentOf = (name) => (name.endsWith('-link.txt') ? files[name].trim() : name);
const open = (text) => loadCourse(readCourse(text));
const scoresOf = (items, work) =>
  Promise.all(items.map(async (item) => (await item.mark(work[item.key] ?? {}))[0].score));

it.each([
  ['engine-1.story', '8b65b90fd2fa5ede'],
  ['engine-2.story', '70710f00564c8c45'],
  ['destroyed.story', '6e4671ac4adc7bf8'],
  ['raft-vote-link.txt', '43b1a62f3ab3f516'],
  ['failure-cell-link.txt', 'c435ef044ffbd05d'],
])('runs %s as before', async (name, fingerprint) => {
  const { output } = await runCommand(`sim ${argumentOf(name)} --until 10000ms --json`, files);
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it.each(views)('opens the shared view $name as it was sent', async ({ link, pins, view }) => {
  expect(readView(link)).toMatchObject(view);
  expect(await pinsOfLink(link)).toBe(pins);
});

it('opens the runs of a saved table of failures', async () => {
  const links = JSON.parse(files['failure-table.json']).rows.map(
    (row) => row.cells[0].results[0].link,
  );
  expect(await Promise.all(links.map(pinsOfLink))).toEqual(cells);
});

it.each(Object.entries(designs))('reads the problem and the design in %s', (name, read) => {
  expect(readDesignAddress(argumentOf(name))).toMatchObject(read);
});

it.each(Object.entries(courses))('opens every item and slide of %s', async (name, pins) => {
  const course = await open(files[name]);
  const { checksum, items } = course;
  expect({ checksum, items: items.length, slides: slideBlocksOf(course).length }).toEqual(pins);
});

it('gives the hand-ins the same marks, with no notes', async () => {
  const handIns = Object.keys(files).filter((name) => name.startsWith('hand-in-'));
  const { output } = await runCommand(
    `course mark assignment.txt ${handIns.join(' ')} --csv -`,
    files,
  );
  // The columns up to Notes hold no comma. File has a temporary path.
  const marksIn = (csv) =>
    csv
      .trim()
      .split('\n')
      .slice(1)
      .map((row) => row.split(',').slice(0, 9).toSpliced(7, 1));
  expect(marksIn(output)).toEqual(marksIn(files['marks.csv']));
});

it('restores the solved problems from SCORM and from the browser', async () => {
  const stored = JSON.parse(files['local-storage-student.json']);
  const { items } = await open(JSON.parse(stored['quorate.assignment']).address);
  const state = JSON.parse(files['scorm-state.json'])['cmi.suspend_data'];
  expect(await scoresOf(items, decodeState(items, state))).toEqual([0, 1]);
  const work = Object.fromEntries(JSON.parse(stored['quorate.results.155d5502']));
  expect(await scoresOf(items, work)).toEqual([1, 1]);
});

it('opens the lecturer’s drafts', async () => {
  const drafts = JSON.parse(JSON.parse(files['local-storage-lecturer.json'])['quorate.courses']);
  const opened = await Promise.all(drafts.map(({ text }) => open(text)));
  expect(opened.map(({ items }) => items.length)).toEqual([2, 1, 1]);
});

it('gives a chapter’s file and its link the same run, under the current engine', async () => {
  const [file, link] = await Promise.all(
    [
      parseChapter(files['chapter.md']),
      readOwnChapter(...argumentOf('chapter-link.txt').split('/').slice(2)),
    ].map(({ parts }) => loadFigureRun(parts.find(({ kind }) => kind === 'figure'))),
  );
  expect(pinOf(link)).toBe(pinOf(file));
  expect(link.scenario.engineRevision).toBeUndefined();
});

it.each(['sweep-link.txt', 'sweep-unmarked.json'])('repeats the trials of %s', async (name) => {
  const { output } = await runCommand(`sweep ${argumentOf(name)} --csv`, files);
  expect(output).toBe(files['sweep.csv']);
});
