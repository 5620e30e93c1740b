import { expect, it } from 'vitest';
import { captionOfStop, runToCompletion } from '../../narration/index.ts';
import { listViolatingReads, violationToMarkAt } from '../../narration/violations.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readRunnableFile } from '../../scenario/files/read-file.ts';
import { describeSetupChange } from '../setup/describe-change.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { findRemedy } from './remedy.ts';
import { performFreePlayStep } from './take-step.ts';

const finish = ({ session, settle }): void => {
  session.skipToEnding();
  settle();
};

const openAtEnding = async (id: string, settings: string, ...script: string[]) => {
  const story = [`# Free play (ends 20 s)\non ${id}\nwith free-play, ${settings}`, ...script];
  const { protocol, scenario } = await readRunnableFile(story.join('\n'), loadProtocol);
  const atMicros = scenario.script.at(-1).atMicros + 1;
  const play = await openFreePlay(protocol, undefined, scenario, atMicros);
  finish(play);
  return play;
};

const LAGGING_BACKUP = [
  'primary-backup',
  'nodes 3, seed 42, acknowledge "none", backupReads on, c1 prefers n1, c2 prefers n2',
  '1.5 s link n1>n3 latency 150 ms',
  '2 s c1 put x=1 to n1',
] as const;

it('blames a stale read on the backup that answered, and cures it by switching its reads off', async () => {
  const play = await openAtEnding(...LAGGING_BACKUP, '2.04 s c1 get x to n3');
  const { run, session, stop } = play;
  expect(captionOfStop(stop(), run())).toMatch(
    /x=1\. The backup n3 answered from its own copy, which lacked that write\.$/,
  );
  expect(listViolatingReads(run(), [])).toEqual([
    { client: 'c1', server: 'n3', answer: 'Answered “empty” before it got x=1' },
  ]);
  expect(violationToMarkAt(run()).label).toBe('Stale read: violates read-your-writes');
  const remedy = runToCompletion(findRemedy(run()));
  expect(remedy.name).toBe('Replay with backup reads off');
  performFreePlayStep(session, remedy);
  finish(play);
  expect(listViolatingReads(run(), [])).toEqual([]);
  expect(describeSetupChange(run().protocol, session.store.getState().setupChange).atEnding).toBe(
    'With backup reads off, c1’s read of x is no longer stale and returns 1, whereas previously it returned no value.',
  );
});

it('names monotonic reads if one client reads a value and then an older one', async () => {
  const { run } = await openAtEnding(
    ...LAGGING_BACKUP,
    '2.04 s c2 get x to n2',
    '2.08 s c2 get x to n3',
  );
  expect(violationToMarkAt(run()).label).toBe('Stale read: violates monotonic reads');
});

it('offers no remedy for a stale read that every mode either repeats or refuses', async () => {
  const { run } = await openAtEnding(
    'multi-master',
    'nodes 3, seed 42',
    '1 s partition n1 c1 | n2 n3 c2',
    '2 s c1 put x=1 to n1',
    '3 s c2 get x to n3',
  );
  expect(runToCompletion(findRemedy(run()))).toBeNull();
});
