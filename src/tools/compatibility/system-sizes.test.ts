// @vitest-environment happy-dom
import { afterEach, expect, it } from 'vitest';
import { expandCombinations } from '../../compare/sweeps/sweep.ts';
import { readSweepHash, sweepHash } from '../../compare/sweeps/sweep-address.ts';
import { loadFigureRun } from '../../course/chapters/embeds.ts';
import { ownChapterAddress, readOwnChapter } from '../../course/chapters/link.ts';
import { parseStoryText } from '../../panels/author/authoring/story-text.ts';
import { saveUnappliedText, unappliedText } from '../../panels/author/authoring/text-draft.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import files from './released/files-f81e6c70.json';

const STORY = '# Standbys (ends 3 s)\non postgresql\n1 s crash n2 n3\n1.1 s c1 put x=1\n';

afterEach(() => localStorage.clear());

it('keeps five servers in a stored chapter, and gives a new one three', async () => {
  const text = `# Chapter: Standbys\n\n\`\`\`story\n${STORY}\`\`\`\n`;
  const sizeAt = async (address) => {
    const { parts } = readOwnChapter(...address.split('/').slice(2));
    return (await loadFigureRun(parts.find(({ kind }) => kind === 'figure'))).scenario.nodes;
  };
  for (const version of [1, 2])
    expect(await sizeAt(`#/chapter/${version}/${packText(text)}`)).toBe(5);
  expect(await sizeAt(ownChapterAddress(text))).toBe(3);
});

it('keeps five servers in a stored sweep, also when shared again, and gives a new one three', async () => {
  const vary = [{ name: 'Seed', levels: [{ label: '1', set: { seed: 1 } }] }];
  const sweep = { ...JSON.parse(files['sweep-unmarked.json']), scenario: STORY, vary };
  const sizeAt = async (hash) =>
    (await expandCombinations((await readSweepHash(hash)).sweep, loadProtocol))[0].scenario.nodes;
  const stored = `#/sweep/own?is=1.${packText(JSON.stringify(sweep))}`;
  expect(await sizeAt(stored)).toBe(5);
  expect(await sizeAt(sweepHash(await readSweepHash(stored)))).toBe(5);
  expect(await sizeAt(sweepHash({ name: 'own', sweep }))).toBe(3);
});

it('keeps five servers in a stored draft, and gives a new one three', async () => {
  const size = async () => (await parseStoryText(unappliedText('text.a'))).scenario.nodes;
  localStorage.setItem('quorate.draft.text.a', JSON.stringify({ text: STORY }));
  expect(await size()).toBe(5);
  saveUnappliedText('text.a', STORY);
  expect(await size()).toBe(3);
});
