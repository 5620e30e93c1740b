// Release 1.6.0 (156fc96d) wrote these files and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { loadCourse } from '../../course/load-course.ts';
import { readView } from '../../scenario/links/view.ts';
import files from './released/files-156fc96d.json';
import { views } from './released/results-156fc96d.json';
import { runCommand } from './testing/command.ts';
import { pinsOfLink } from './testing/run-pin.ts';

const open = (text) => loadCourse(readCourse(text));
const stored = (user, key) => JSON.parse(JSON.parse(files[`local-storage-${user}.json`])[key]);

it.each([
  ['bad-network.story --until 4s', 'ea7caf15611647e1'],
  ['bad-network.json --until 4s', 'ea7caf15611647e1'],
  ['new-members/playground --protocol new-members.ts --until 1s', 'cd46037af787a186'],
])('runs %s as before', async (name, fingerprint) => {
  const { output } = await runCommand(`sim ${name} --json`, files);
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it.each(views)('opens $name as it was sent', async ({ link, pins, view }) => {
  expect(readView(link)).toMatchObject(view);
  expect(await pinsOfLink(link)).toBe(pins);
});

it('keeps the server’s panel in a lecture’s slide', async () => {
  for (const text of [files['lecture.txt'], stored('lecturer', 'quorate.courses')[0].text]) {
    const { items } = await open(text);
    expect(items.map(({ address }) => readView(address))).toMatchObject([
      { drawers: ['details'], node: 'n3' },
    ]);
  }
});

it('matches an assignment’s file, link and stored copy with its hand-in', async () => {
  const { address } = stored('student', 'quorate.assignment');
  for (const text of [files['assignment.txt'], files['assignment-link.txt'], address]) {
    const { checksum, items } = await open(text);
    expect([checksum, items.length]).toEqual([JSON.parse(files['hand-in-1.json']).checksum, 2]);
  }
});

it('gives three hand-ins the same marks and notes', async () => {
  const line = 'course mark assignment.txt hand-in-1.json hand-in-2.json hand-in-3.json --csv -';
  const rowsIn = (csv) => csv.replace(/[^,]*hand-in/g, '').match(/^Student .*/gm);
  expect(rowsIn(files['marks.csv'])).toHaveLength(3);
  const { output } = await runCommand(line, files);
  expect(rowsIn(output.replace('its run or ', ''))).toEqual(rowsIn(files['marks.csv']));
});
