// Each release wrote its links and files, and gave these results. Never regenerate them.
import { describe, expect, it } from 'vitest';
import { readDesignAddress } from '../../course/design/address.ts';
import { judgeDesign } from '../../course/design/judge-design.ts';
import { listJudged, timeMillisOf } from '../../course/design/objective.ts';
import { loadProtocol } from '../../protocols/index.ts';
import release13 from './released/results-1.3.0.json';
import release14 from './released/results-1.4.0.json';
import { runCommand } from './testing/command.ts';
import { pinsOfLink } from './testing/run-pin.ts';

describe.each([
  ['1.3.0', release13],
  ['1.4.0', release14],
])('the samples of %s', (_, { designs, files, links }) => {
  it.each(Object.entries(links))(
    'opens link %# with the same setup and run',
    async (link, pins) => {
      expect(await pinsOfLink(link)).toBe(pins);
    },
  );

  it.each(files)('runs file %# as before', async ({ text, ...report }) => {
    const { output } = await runCommand('sim story.txt --json', { 'story.txt': text });
    expect(JSON.parse(output)).toMatchObject(report);
  });

  it.each(Object.entries(designs))('gives design %# the same verdicts', async (link, pins) => {
    const { attempt, problem } = readDesignAddress(link);
    const design = attempt?.design ?? problem.start;
    const judged = { ...problem, requirements: listJudged(problem) };
    const report = await judgeDesign(await loadProtocol(design.protocol), judged, design);
    const verdicts = report.verdicts.map(({ isMet }) => (isMet ? 'met' : 'unmet'));
    // The pin of a problem with a record ends with the design's time.
    expect(verdicts.concat(timeMillisOf(problem, report) ?? []).join(' ')).toBe(pins);
  });
});
