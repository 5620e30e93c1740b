// Release 1.1.0 (017d2376) wrote these files and gave these results. Never regenerate them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../cli/testing/temporary-folder.ts';
import { readCourse } from '../../course/address.ts';
import { loadCourse } from '../../course/load-course.ts';
import { loadPair } from '../../narration/pairs/prepared.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { readView } from '../../scenario/links/view.ts';
import { loadPresetLink } from '../../session/free-play/preset.ts';
import files from './released/files-017d2376.json';
import { runs, systems, views } from './released/results-017d2376.json';
import { runCommand } from './testing/command.ts';
import { pinOf } from './testing/run-pin.ts';

it.each(Object.entries(runs))('opens %s with the same setup and run', async (link, pins) => {
  const first = await (pins.length === 2
    ? loadPair(link, loadProtocol)
    : resolveLink(decodeLink(link), loadProtocol));
  expect([first, first.secondCluster].filter(Boolean).map(pinOf)).toEqual(pins);
});

/** The parameter that corrected each system's waits in 1.3.0. Stored payloads lack it. */
const CORRECTIONS = { etcd: 'announceCommits', kafka: 'fetchMode', mongodb: 'fetchMode' };

it.each(Object.entries(systems))('opens %s as before, but for a correction', async (link, pin) => {
  const { protocol, scenario } = await loadPresetLink(link, loadProtocol);
  const { [CORRECTIONS[scenario.freePlay.system]]: _, ...parameters } = scenario.parameters;
  expect(pinOf({ protocol, scenario: { ...scenario, parameters } })).toBe(pin);
});

it.each(Object.entries(views))('reads shared view %# as it was sent', (link, view) => {
  expect(readView(link)).toMatchObject(view);
});

it.each([
  ['keep-writing.story --until 5s', 'fbb52f4cac8675bb'],
  ['changed-challenge.story --until 3s', 'c5606f1076a3b488'],
])('runs %s as before', async (line, fingerprint) => {
  const { output } = await runCommand(`sim ${line} --json`, files);
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it.each([
  ['homework.txt', 2],
  ['homework-link.txt', 2],
  ['lecture.txt', 3],
  ['lecture-link.txt', 3],
  ['local-storage-lecture.json', 3],
  ['ready-replication.txt', 8],
  ['ready-raft.txt', 8],
  ['ready-eventual-consistency.txt', 9],
  ['copied-lecture-link.txt', 8],
  ['local-storage-copied-lecture.json', 8],
])('opens every item of %s', async (name, count) => {
  const text = name.endsWith('.json')
    ? JSON.parse(JSON.parse(files[name])['quorate.courses'])[0].text
    : files[name];
  expect((await loadCourse(readCourse(text))).items).toHaveLength(count);
});

it('gives a hand-in the same marks', async () => {
  const csv = join(temporaryFolder({}), 'marks.csv');
  await runCommand(`course mark homework.txt hand-in.json --csv ${csv}`, files);
  expect(readFileSync(csv, 'utf8').replace(/[^,\n]*hand-in\.json/, 'hand-in.json')).toBe(
    files['marks.csv'].replace('../stored/017d2376/', ''),
  );
});
