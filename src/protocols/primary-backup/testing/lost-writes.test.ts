import { expect, it } from 'vitest';
import { lostWritesOf } from '../../../check/durability/run-lost-writes.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { primaryBackup } from '../index.ts';

/** Returns the lost writes after an isolated asynchronous primary accepts x=2 and the script runs. */
const lostAfter = (milliseconds: number, script: string) =>
  lostWritesOf(
    storyRun(
      primaryBackup,
      `# (ends ${milliseconds} ms)
      with seed 7, nodes 2, clients 2, acknowledge none, failover order
      100 ms c1 put x=1 to n1
      400 ms part n1
      900 ms c1 put x=2 to n1
      ${script}`,
    ),
  );

it('counts a discarded write as lost even if its key was written again', () => {
  const another = '950 ms c2 put x=3 to n2';
  expect(lostAfter(1_400, another)).toMatchObject({ count: 1, verdict: { kind: 'violated' } });
  expect(lostAfter(3_500, `${another}\n1.5 s heal`)).toMatchObject({
    count: 1,
    verdict: { sentence: expect.stringContaining('only n1 stored it when n2 had taken over') },
  });
});

it('counts a write on a deposed primary as lost while that primary is cut off or down', () => {
  expect(lostAfter(1_050, '').count).toBe(1);
  expect(lostAfter(1_400, '1.1 s kill n1').count).toBe(1);
});

it('does not count a deposed primary’s copy of a retried write as lost', () => {
  // The retry reaches the isolated n1 just before n3's reply reaches the client.
  const run = storyRun(
    primaryBackup,
    `# (ends 2 s)
    with nodes 3, latency 10 ms, disks 0 ms
    100 ms partition n1
    110 ms fire failureTimeout of n3
    500 ms c1 put x=1 to n3
    525 ms fire requestTimeout of c1
    800 ms heal`,
  );
  expect(run.seen.map(({ monitor }) => monitor.id)).toContain('primary-backup/entries-discarded');
  expect(run.broken).toEqual([]);
});
