// Release 1.1.0 wrote these files and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readCourse } from '../../course/address.ts';
import { loadChallenge } from '../../course/challenges/library.ts';
import { loadCourse } from '../../course/load-course.ts';
import { loadPair } from '../../narration/pairs/prepared.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readView } from '../../scenario/links/view.ts';
import { Run } from '../../sim/run/run.ts';
import { challenges, lectures, pairs, stories, views } from './released/results-1.1.0.json';
import { runCommand } from './testing/command.ts';

it.each(Object.entries(pairs))('opens %s as the same two runs', async (link, fingerprints) => {
  const first = await loadPair(link, loadProtocol);
  const runs = [first, first.secondCluster].map(({ protocol, scenario }) =>
    Run.start(protocol, scenario),
  );
  for (const run of runs) run.advanceTo(5_000_000);
  expect(runs.map((run) => run.fingerprint())).toEqual(fingerprints);
});

it.each(stories)('runs story %# as before', async ({ fingerprint, text }) => {
  const { output } = await runCommand('sim story.txt --json', { 'story.txt': text });
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it.each(Object.entries(views))('reads the view in %s', (link, view) => {
  expect(readView(link)).toMatchObject(view);
});

it.each(lectures)('opens every item of a saved copy of lecture %#', async ({ itemCount, text }) => {
  expect((await loadCourse(readCourse(text))).items).toHaveLength(itemCount);
});

it.each(challenges.split(' '))('keeps the challenge %s', async (id) => {
  expect((await loadChallenge(id))?.scenario.challenge).toBeDefined();
});
