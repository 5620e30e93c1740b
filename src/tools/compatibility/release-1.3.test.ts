// Release 1.3.0 wrote these links and files, and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { expandCombinations } from '../../compare/sweeps/sweep.ts';
import { readSweepHash } from '../../compare/sweeps/sweep-address.ts';
import { readCourseAddress } from '../../course/address.ts';
import { loadFigureRun } from '../../course/chapters/embeds.ts';
import { readOwnChapter } from '../../course/chapters/link.ts';
import { readDesignAddress } from '../../course/design/address.ts';
import { judgeDesign } from '../../course/design/judge-design.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { endFingerprint } from '../../scenario/pins/fingerprints.ts';
import { designs, files, handout, links, paused } from './released/results-1.3.0.json';
import { runCommand } from './testing/command.ts';
import { pinsOfLink } from './testing/run-pin.ts';

it.each(Object.entries(links))('opens link %# with the same setup and run', async (link, pins) => {
  expect(await pinsOfLink(link)).toBe(pins);
});

it.each(files)('runs file %# as before', async ({ fingerprint, text }) => {
  const { output } = await runCommand('sim story.txt --json', { 'story.txt': text });
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});

it.each(Object.entries(designs))('gives design %# the same verdicts', async (link, pins) => {
  const { attempt, problem } = readDesignAddress(link);
  const design = attempt?.design ?? problem.start;
  const { verdicts } = await judgeDesign(await loadProtocol(design.protocol), problem, design);
  expect(verdicts.map(({ isMet }) => (isMet ? 'met' : 'unmet')).join(' ')).toBe(pins);
});

it('keeps the run of a story with a pause inside a chapter and a sweep', async () => {
  const [figure] = readOwnChapter(...paused.chapter.split('/').slice(2)).parts;
  const { played, protocol } = await loadFigureRun(figure);
  const [point] = await expandCombinations((await readSweepHash(paused.sweep)).sweep, loadProtocol);
  for (const scenario of [played, point.scenario])
    expect(endFingerprint(protocol, scenario)).toBe(paused.fingerprint);
});

it('reads the lecture in a link to its handout', () => {
  const [{ blocks }] = readCourseAddress(handout).units;
  expect(blocks).toMatchObject([{ kind: 'slide' }, { link: '#/raft/first-election' }]);
});
