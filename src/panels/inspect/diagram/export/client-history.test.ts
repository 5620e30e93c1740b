import { expect, it } from 'vitest';
import { readHistory } from '../../../../check/recorded/read-history.ts';
import { primaryBackup } from '../../../../protocols/primary-backup/index.ts';
import { Run } from '../../../../sim/run/run.ts';
import { exportJepsenHistory } from './client-history.ts';

it('exports client operations up to the current time in a format that can be parsed again', () => {
  const stale = primaryBackup.scenarios.find(({ id }) => id === 'stale-read')!.scenario;
  const run = Run.start(primaryBackup, stale);
  expect(() => exportJepsenHistory(run)).toThrow('no client operations');
  run.advanceTo(stale.untilMicros);
  const whole = readHistory(exportJepsenHistory(run), null).history;
  expect(whole.map(({ outcome }) => outcome)).toEqual(run.operations.map(({ outcome }) => outcome));
  run.seekTo(run.operations[1]!.invokedAtMicros);
  const early = readHistory(exportJepsenHistory(run), null).history;
  expect(early.map(({ outcome }) => outcome)).toEqual(['ok', 'unknown']);
});
