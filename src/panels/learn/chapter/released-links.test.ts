// Release 1.2.0 wrote these links and gave these runs. Never regenerate them.
import { describe, expect, it } from 'vitest';
import { changeScenario } from '../../../course/chapters/changes.ts';
import { ownChapterAddress } from '../../../course/chapters/link.ts';
import { unpackText } from '../../../scenario/links/payload.ts';
import { endFingerprint } from '../../../scenario/pins/fingerprints.ts';
import { loadChapter } from './load-chapter.ts';
import { loadFigure, openFigure } from './load-figure.ts';
import chapters from './testing/links-9a1875c5.json';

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
