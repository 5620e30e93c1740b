// Release 1.5.0 (02bcc8c6) wrote these files and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { loadCourse } from '../../course/load-course.ts';
import { readPairedView } from '../../scenario/links/paired-view.ts';
import { readView } from '../../scenario/links/view.ts';
import files from './released/files-02bcc8c6.json';
import { paired, views } from './released/results-02bcc8c6.json';
import { runCommand } from './testing/command.ts';
import { pinPairedLink } from './testing/paired-steps.ts';
import { pinsOfLink } from './testing/run-pin.ts';

const open = (text) => loadCourse(readCourse(text));
const reportOf = async (line) => JSON.parse((await runCommand(`${line} --json`, files)).output);

it.each([
  ['edited-captions.json', '52805f7740ff7a3f'],
  ['edited-captions.story', '52805f7740ff7a3f'],
  ['system-words.story --until 2s', '9663bf813e7031a1'],
  ['stale-read.story', '3a629d7cf3f0d099'],
])('runs %s as before', async (name, fingerprint) => {
  expect(await reportOf(`sim ${name}`)).toMatchObject({ fingerprint });
});

it.each(views)('opens the shared view $name as it was sent', async ({ link, pins, view }) => {
  expect(readView(link)).toMatchObject(view);
  expect(await pinsOfLink(link)).toBe(pins);
});

it.each(paired)('keeps both runs and every step of $name', async ({ link, runs, steps, view }) => {
  expect(readPairedView(link)).toMatchObject(view);
  // This pin was taken without the link's `steps`. With it, the harm has always been shown after its replies.
  const shown = steps.map((step) => step.replace('1812194', '1838365'));
  expect(await pinPairedLink(link)).toEqual({ runs, steps: shown });
});

it('opens a lecture from its file and from the browser', async () => {
  const [stored] = JSON.parse(JSON.parse(files['local-storage-lecturer.json'])['quorate.courses']);
  for (const text of [files['lecture.txt'], stored.text]) {
    const { items } = await open(text);
    expect(items).toHaveLength(2);
    expect(items[0].story.scenario.captions).toHaveLength(13);
    expect(items[1].address).toContain('steps=main');
  }
});

it('matches an assignment’s file, link and stored copy with its hand-in', async () => {
  const stored = JSON.parse(JSON.parse(files['local-storage-student.json'])['quorate.assignment']);
  for (const text of [files['assignment.txt'], files['assignment-link.txt'], stored.address]) {
    const { checksum, items } = await open(text);
    expect([checksum, items.length]).toEqual([JSON.parse(files['hand-in-1.json']).checksum, 3]);
  }
});

it('gives both hand-ins the same marks', async () => {
  const line = 'course mark assignment.txt hand-in-1.json hand-in-2.json --csv -';
  const rowsIn = (csv) =>
    csv
      .replace(/[^,]*hand-in/g, '')
      .split(/\r?\n/)
      .filter((row) => row.startsWith('Student '));
  expect(rowsIn(files['marks.csv'])).toHaveLength(2);
  expect(rowsIn((await runCommand(line, files)).output)).toEqual(rowsIn(files['marks.csv']));
});

it('runs a protocol that declares the release’s new members', async () => {
  expect(
    await reportOf('sim new-members/playground --protocol new-members.ts --until 1s'),
  ).toMatchObject({ events: 11 });
});
