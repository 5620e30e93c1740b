import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { readScenarioFile } from '../../scenario/files/read-file.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { listRunStops } from '../stops/stops.ts';

it('does not blame a timeout for the election that follows a rejoin', async () => {
  const text = [
    '# Rejoin (ends 6 s)',
    'on raft',
    'with free-play, seed 42',
    '1 s c1 administer members n1 n3 n4 n5',
    '4 s c1 administer members n1 n2 n3 n4 n5',
  ].join('\n');
  const { scenario } = await readScenarioFile(text, async () => raft);
  await loadNarrator(raft);
  const run = Run.start(raft, scenario);
  run.advanceTo(scenario.untilMicros);
  const campaign = listRunStops(run).findLast(
    ({ phase }) => phase?.id === 'campaign' && phase.step.nodes.includes('n3'),
  );
  expect(campaign.text).toMatch(/^Deposed by a rejoining server’s higher term, n3 starts/);
});
