// Release 1.3.0 wrote these links and files, and gave these results. Never regenerate them.
import { expect, it } from 'vitest';
import { readDesignAddress } from '../../course/design/address.ts';
import { judgeDesign } from '../../course/design/judge-design.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { designs, files, links } from './released/results-1.3.0.json';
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
