import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { resultReportOf } from '../model/report.ts';
import { allowedViolationsIn } from './allowed.ts';

const result = { effect: 'lost', reply: 'ok', label: '', value: null, holders: null, missing: [] };

it.each([
  ['raft', '1 ms crash n1', 'bad'],
  ['raft', '1 ms crash n1, wipe n1, restart n1', 'bad'],
  ['primary-backup', 'with acknowledge none', 'caution'],
])(
  'colours a lost write in %s after "%s" by the setup, and not by later faults',
  async (id, line, tone) => {
    const run = storyRun(await loadProtocol(id), `# (ends 5 ms)\n${line}`);
    expect(resultReportOf({ result }, allowedViolationsIn(run))).toMatchObject({
      kind: 'lost',
      tone,
    });
  },
);
