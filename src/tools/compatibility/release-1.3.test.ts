// Release 1.3.0 wrote these links and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { expandCombinations } from '../../compare/sweeps/sweep.ts';
import { readSweepHash } from '../../compare/sweeps/sweep-address.ts';
import { readCourseAddress } from '../../course/address.ts';
import { loadFigureRun } from '../../course/chapters/embeds.ts';
import { readOwnChapter } from '../../course/chapters/link.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { endFingerprint } from '../../scenario/pins/fingerprints.ts';
import { handout, paused } from './released/results-1.3.0.json';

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
