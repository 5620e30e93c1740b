// Release 1.2.0 (9a1875c5) wrote these files and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { slideBlocksOf } from '../../course/course.ts';
import { loadCourse } from '../../course/load-course.ts';
import { readView } from '../../scenario/links/view.ts';
import files from './released/files-9a1875c5.json';
import { courses, links, runs, stories, views } from './released/results-9a1875c5.json';
import { runCommand } from './testing/command.ts';
import { pinsOfLink } from './testing/run-pin.ts';

it.each(Object.entries(links))('opens %s with the same setup and run', async (name, pins) => {
  expect(await pinsOfLink(files[name].trim())).toBe(pins);
});

it.each(views)('opens the shared view $name as it was sent', async ({ link, pins, view }) => {
  expect(readView(link)).toMatchObject(view);
  expect(await pinsOfLink(link)).toBe(pins);
});

it.each(Object.entries(stories))('runs %s as before', async (name, fingerprint) => {
  const { output } = await runCommand(`sim ${name} --until 5000ms --json`, files);
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it('reports the same waits', async () => {
  const { output } = await runCommand('sim world.story --until 5000ms --waits --json', files);
  const parse = (lines) => lines.trim().split('\n').map(JSON.parse);
  expect(parse(output)).toMatchObject(parse(files['waits.jsonl']).map(({ text, ...wait }) => wait));
});

it.each(Object.entries(courses))('opens every item and slide of %s', async (name, counts) => {
  const text = name.endsWith('.json')
    ? JSON.parse(JSON.parse(files[name])['quorate.courses'])[0].text
    : files[name];
  const course = await loadCourse(readCourse(text));
  expect({ items: course.items.length, slides: slideBlocksOf(course).length }).toEqual(counts);
});

it.each(Object.entries(runs))('opens run %# of the lectures as before', async (link, pins) => {
  expect(await pinsOfLink(link)).toBe(pins);
});
