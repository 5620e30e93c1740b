import { expect, it } from 'vitest';
import { skippedStepsOf } from '../../check/run/skipped-steps.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { printStory, storyOfScenario } from '../../story/print-story.ts';
import { plainVocabulary } from '../../story/vocabulary.ts';
import { readRunnableFile } from '../files/read-file.ts';

const play = async (lines: string): Promise<Run> => {
  const read = await readRunnableFile(
    `# T (ends 3 s)\non raft\nwith nodes 3, even\n10 ms campaign n1\n${lines}`,
    loadProtocol,
  );
  if (read.kind === 'problem') throw new Error(read.problem.sentence);
  const run = Run.start(read.protocol, read.scenario);
  run.advanceTo(3_000_000);
  return run;
};

const dropped = (run: Run): readonly string[] =>
  [...run.records].flatMap((record) =>
    record.kind === 'intervention'
      ? record.destroyed.map(({ message, to }) => `${message.type} ${to}`)
      : [],
  );

it.each([
  ['15 ms drop requestVote', ['requestVote n2', 'requestVote n3']],
  ['0 ms drop RequestVote', ['requestVote n2', 'requestVote n3']],
  ['0 ms drop requestVote, drop requestVote', ['requestVote n2', 'requestVote n3']],
  ['1 s drop append-entries from leader to n3', ['appendEntries n3']],
])('%s drops the messages in flight, or else the next ones', async (line, expected) => {
  const run = await play(line);
  expect(dropped(run)).toEqual(expected);
});

it('delays a message that is sent later, and prints the step as written', async () => {
  const run = await play('1 s c1 administer leader n2, delay timeoutNow by 1 s');
  const delivery = [...run.records].find(
    (record) => record.kind === 'deliver' && record.message.message.type === 'timeoutNow',
  );
  expect(delivery?.atMicros).toBeGreaterThan(2_000_000);
  expect(skippedStepsOf(run)).toEqual([]);
  expect(printStory(storyOfScenario(run.scenario), plainVocabulary)).toContain(
    'delay timeoutNow by 1 s',
  );
});

it('reports a step whose message is never sent', async () => {
  expect(skippedStepsOf(await play('1 s drop timeoutNow'))).toMatchObject([
    { atMicros: 1_000_000, reason: expect.stringContaining('timeoutNow') },
  ]);
});

it('replays an intervention made between two messages of one step', async () => {
  const run = await play('0 ms drop requestVote');
  run.seekToEvent(
    [...run.records].findIndex(
      (record) => record.kind === 'intervention' && record.destroyed.length > 0,
    ) + 1,
  );
  run.intervene({ kind: 'pause', node: 'n2' });
  run.advanceTo(3_000_000);
  const replay = Run.start(run.protocol, run.scenario);
  replay.advanceTo(3_000_000);
  expect(dropped(run)).toHaveLength(2);
  expect([...replay.records]).toEqual([...run.records]);
});
