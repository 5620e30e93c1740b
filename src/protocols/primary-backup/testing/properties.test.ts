import { expect, it } from 'vitest';
import { storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { primaryBackup } from '../index.ts';

it('ignores a failover that a crash undoes before it is persisted', () => {
  const run = storyRun(
    primaryBackup,
    `# (ends 39 ms)
    with seed 1, nodes 2, clients 1, acknowledge all, failover order, logKept 2
    0 ms fire failureTimeout of n2, c1 put x=1 to n1, kill n2, restart n2`,
  );
  expect(run.operations.map(({ outcome }) => outcome)).toEqual(['ok']);
  expect(run.broken).toEqual([]);
});

it('sees that a failover loses a value returned by a read of several keys', () => {
  const run = storyRun(
    primaryBackup,
    `# (ends 900 ms)
    with by-hand, acknowledge none, failover order
    100 ms isolate n1 from n2 n3, c1 put x=1 to n1
    130 ms c2 getAll x | y to n1
    160 ms crash n1`,
  );
  expect(verdictOf(run, 'primary-backup/reads-last')).toBe(false);
});

it('marks the reader of a lost value, and not the value that has survived', () => {
  const run = storyRun(
    primaryBackup,
    `# (ends 4 s)
    with free-play, nodes 3, acknowledge none
    1 s partition n1 c1 | n2 n3 c2
    2 s c2 put x=3 to n2
    3 s c1 put x=2 to n1
    3.2 s c1 get x to n1`,
  );
  const { violation } = run.broken.find(({ monitor }) => monitor.id.endsWith('reads-last'));
  expect(violation.at).toEqual([{ node: violation.nodes[0] }, { node: 'c1' }]);
});
