// Release 1.2.0 wrote these links and gave these runs. Never regenerate them.
import { describe, expect, it } from 'vitest';
import { expandCombinations } from '../../compare/sweeps/sweep.ts';
import { readSweepHash, sweepHash, sweepNotices } from '../../compare/sweeps/sweep-address.ts';
import {
  formatSweep,
  omitEngine,
  readSweep,
  stateEngine,
} from '../../compare/sweeps/sweep-file.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { endFingerprint } from '../../scenario/pins/fingerprints.ts';
import sweeps from './released/sweeps-9a1875c5.json';

const noticesFor = (name) =>
  name === 'same' ? [] : [expect.stringContaining('revision 1 of the engine')];

const openSweep = async (link) => {
  const view = await readSweepHash(link);
  const abd = await loadProtocol('abd');
  const points = await expandCombinations(view.sweep, loadProtocol);
  const fingerprints = points.map(({ scenario }) => endFingerprint(abd, scenario));
  return { ...view, fingerprints, notices: await sweepNotices(link, view) };
};

describe.each(Object.entries(sweeps))('a released sweep (%s)', (name, [link, fingerprints]) => {
  it('keeps its runs, with a notice only if the current engine gives others', async () => {
    expect(await openSweep(link)).toMatchObject({ fingerprints, notices: noticesFor(name) });
  });

  it('keeps them when shared or saved again', async () => {
    const view = await readSweepHash(link);
    const saved = readSweep(formatSweep(stateEngine(view.sweep))).sweep;
    for (const sweep of [view.sweep, saved])
      expect(await openSweep(sweepHash({ ...view, sweep }))).toMatchObject({ fingerprints });
  });

  it('has the current runs in a new link', async () => {
    const view = await readSweepHash(link);
    const current = await openSweep(sweepHash({ ...view, sweep: omitEngine(view.sweep) }));
    expect(current.notices).toEqual([]);
    expect(`${current.fingerprints}` === `${fingerprints}`).toBe(name === 'same');
  });
});

it('opens a released sweep with a wrong path, so that its file can be corrected', async () => {
  const { sweep } = await readSweepHash(sweeps.same[0]);
  const vary = [{ name: 'Time', levels: [{ label: '0', set: { 'script.9.atMicros': 0 } }] }];
  const link = `#/sweep/own?is=1.${packText(JSON.stringify({ ...sweep, vary }))}`;
  expect(await readSweepHash(link)).toMatchObject({ sweep: { vary } });
});
