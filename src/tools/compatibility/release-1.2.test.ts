// Release 1.2.0 wrote these links and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { loadPair } from '../../narration/pairs/prepared.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { readView } from '../../scenario/links/view.ts';
import { loadPresetLink } from '../../session/free-play/preset.ts';
import { links, pairs, questions, stories } from './released/results-1.2.0.json';
import { runCommand } from './testing/command.ts';
import { pinOf } from './testing/run-pin.ts';

it.each(Object.entries(pairs))('opens %s as the same two runs', async (link, pins) => {
  const first = await loadPair(link, loadProtocol);
  expect([first, first.secondCluster].map(pinOf)).toEqual(pins);
});

it.each(Object.entries(questions))(
  'opens %s with the same placement and run',
  async (link, pin) => {
    expect(pinOf(await loadPresetLink(link, loadProtocol))).toBe(pin);
  },
);

it.each(Object.entries(links))(
  'opens placed run %# at its request’s diagram',
  async (link, pin) => {
    expect(pinOf(await resolveLink(decodeLink(link), loadProtocol))).toBe(pin);
    expect(readView(link).tab).toBe('wait:c1-1');
  },
);

it.each(stories)('keeps the latencies among the seven regions', async ({ fingerprint, text }) => {
  const { output } = await runCommand('sim story.txt --json', { 'story.txt': text });
  expect(JSON.parse(output)).toMatchObject({ fingerprint });
});
