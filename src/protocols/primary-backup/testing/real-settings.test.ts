import { expect, it } from 'vitest';
import { describedIn, serversOf, storyRun } from '../../testing/scenario-runs.ts';
import { primaryBackup } from '../index.ts';

const play = (settings: string, script: string) => {
  const run = storyRun(
    primaryBackup,
    `# (ends 4 s)\nwith by-hand, ${settings}\n100 ms c1 put x=1 to n1\n${script}`,
  );
  const servers = serversOf(run);
  return {
    primaries: servers.filter((id) => describedIn(run, id).leads),
    epochs: [...new Set(servers.map((id) => describedIn(run, id).epoch))],
    values: servers.map((id) => run.world.node(id).state.context.store.values.get('x')),
    read: run.operations.at(-1).result?.value,
    broken: run.broken.map(({ monitor }) => monitor.title).sort(),
  };
};

it.each([
  'partition n4 n5 | n1 n2 n3\n2 s heal',
  'cut n1>n2 n1>n3',
  'pause n2\n2 s resume n2',
  'crash n2 n3\n2 s restart n2 n3',
])('keeps its primary and epoch among five after %j', (fault) => {
  expect(play('nodes 5, preVote on, checkQuorum on', `300 ms ${fault}`)).toMatchObject({
    primaries: ['n1'],
    epochs: [1],
  });
});

it('elects a primary again once the majority is back', () => {
  const { primaries, values } = play(
    'preVote on, checkQuorum on',
    '300 ms crash n2 n3\n2 s restart n2 n3',
  );
  expect([primaries.length, values]).toEqual([1, ['1', '1', '1']]);
});

it('checks no quorum where no election could replace the primary', () => {
  expect(play('failover manual, checkQuorum on', '300 ms isolate n1').primaries).toEqual(['n1']);
});

it('returns a stale value at a backup that is cut off', () => {
  const script = '300 ms isolate n2 from n1 n3, c1 put x=2 to n1\n2 s c2 get x to n2';
  expect(play('backupReads on', script).read).toBe('1');
});

it('keeps data in memory if the failover precedes the restart', () => {
  expect(play('inMemory on', '300 ms crash n1\n2 s restart n1')).toMatchObject({
    values: ['1', '1', '1'],
    broken: [],
  });
});

it('replaces an entry whose index and epoch an empty primary has reused, and reports the loss', () => {
  const script =
    '200 ms c1 get x\n300 ms crash n1, isolate n3\n310 ms restart n1\n400 ms c1 put x=2 to n1\n1 s heal';
  expect(play('inMemory on, preVote on', script)).toMatchObject({
    epochs: [1],
    values: ['2', '2', '2'],
    broken: ['No rollback', 'Read values are durable'],
  });
});

it('does not let a failed candidate resume as a primary', () => {
  expect(
    play('inMemory on', '300 ms isolate n2\n2 s crash n2\n2.1 s restart n2').primaries,
  ).toEqual(['n1']);
});
