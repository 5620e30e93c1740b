import { resolve } from 'node:path';
import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { judgeRequestResult } from '../model/result.ts';
import { planWhatIfTable } from './plan-table.ts';
import {
  DEFAULT_WHAT_IF_QUESTION,
  initialWhatIfQuestion,
  loadWhatIfTables,
  whatIfRequestsOf,
} from './question.ts';
import { formatResultSummary, whatIfTableRequestOf } from './table.ts';

export const appliesTo = (protocol) =>
  isRegistered(protocol) && whatIfRequestsOf(protocol).request !== undefined;

export const tests: SharedTests = (protocol) => {
  it('gives the first run of each case its recorded label, tone and ending', async () => {
    const { scenario } = freePlayOf(protocol);
    const tables = await loadWhatIfTables(protocol);
    const lines = [
      'Only the first run of each cell. The table tries more timings, and leads with the worst.',
      '',
    ];
    for (const question of new Set([initialWhatIfQuestion(protocol), DEFAULT_WHAT_IF_QUESTION])) {
      const { rows, title } = await planWhatIfTable(
        protocol,
        whatIfTableRequestOf(protocol, scenario, question, tables),
        1,
      );
      lines.push(`# ${title}`);
      for (const { attempts, name } of rows.flatMap(({ cells }) => cells))
        for (const { play, timing } of attempts.slice(0, 1)) {
          const played = play(timing);
          if (played.tone === 'good')
            expect(
              played.requests.map((each) => judgeRequestResult(each).harm),
              name,
            ).not.toContain('damage');
          lines.push(name, `  [${played.tone}] ${formatResultSummary(played)}: ${played.text}`);
        }
      lines.push('');
    }
    await expect(lines.join('\n')).toMatchFileSnapshot(
      resolve(import.meta.dirname, `../../protocols/${protocol.id}/generated/cases.txt`),
    );
  });
};
