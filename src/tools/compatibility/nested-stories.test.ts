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
import { changeScenario } from '../../course/chapters/changes.ts';
import { ownChapterAddress } from '../../course/chapters/link.ts';
import { loadChapter } from '../../panels/learn/chapter/load-chapter.ts';
import { loadFigure, openFigure } from '../../panels/learn/chapter/load-figure.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { packText, unpackText } from '../../scenario/links/payload.ts';
import { endFingerprint } from '../../scenario/pins/fingerprints.ts';
import { chapters, sweeps } from './released/nested-stories-9a1875c5.json';

const noticesFor = (name) =>
  name === 'same' ? [] : [expect.stringContaining('revision 1 of the engine')];

/** Opens a chapter's last figure, with its switch on if it has one. */
const openChapter = async (link) => {
  const part = (await loadChapter(link)).parts.at(-1);
  const figure = await loadFigure(part);
  const { controls, run } = figure;
  const positions = controls.map(() => 1);
  const scenario = controls[0] ? await changeScenario(run, controls, positions) : run.played;
  const { notices } = await openFigure(figure, part, positions);
  return { fingerprint: endFingerprint(run.protocol, scenario), notices };
};

describe.each(Object.entries(chapters))('a released chapter (%s)', (name, [link, fingerprint]) => {
  it('keeps its run, with a notice only if the current engine gives another', async () => {
    expect(await openChapter(link)).toEqual({ fingerprint, notices: noticesFor(name) });
  });

  it('has the current run in a new link', async () => {
    const current = await openChapter(ownChapterAddress(unpackText(link.split('/')[3]).text));
    expect(current.notices).toEqual([]);
    expect(current.fingerprint === fingerprint).toBe(name === 'same');
  });
});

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
