import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { SharedList } from '../../sim/data/shared-list.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import { finalDecisions } from '../families/commit/decisions.ts';
import { operationOf } from '../families/commit/transactions.ts';
import { paxosCommitNode } from '../paxos-commit/algorithm/paxos-commit.ts';
import { paxosCommit } from '../paxos-commit/index.ts';
import { threePhaseCommit } from '../three-phase-commit/index.ts';
import { twoPhaseCommit } from '../two-phase-commit/index.ts';
import { storyRun, verdictOf } from './scenario-runs.ts';

describe.each([twoPhaseCommit, threePhaseCommit, paxosCommit])('$id', (protocol) => {
  it('does not repeat a committed request when its duplicate arrives after a restart', () => {
    // The first request waits for n4 and is logged as aborted after the second has committed.
    const run = storyRun(
      protocol,
      `# (ends 900 ms)
      with by-hand, timeout 50 ms
      10 ms crash n4
      20 ms c1 transaction d=1 to n1
      100 ms c1 transaction a=2 to n1
      101 ms duplicate c1>n1#2
      102 ms delay c1>n1#2 by 500 ms
      300 ms c2 transaction a=3 to n1
      400 ms crash n1
      450 ms restart n1`,
    );
    expect(run.operations.slice(1).map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
    expect(protocol.describeNode(run.world.node('n1').state).stores).toEqual({ a: '3' });
  });

  it('answers an inquiry about an unknown transaction without scanning earlier records', () => {
    const reads = vi.spyOn(SharedList.prototype, 'at');
    onTestFinished(() => reads.mockRestore());
    const logReadsAfter = (count: number): number => {
      const history = Array.from(
        { length: count },
        (_, index) => `${index * 30} ms c2 transaction b=1 to n2`,
      );
      const story = `# (ends 3 s)\nwith by-hand\n${history.join('\n')}`;
      const countReads = (text: string): number => {
        reads.mockClear();
        storyRun(protocol, text);
        return reads.mock.calls.length;
      };
      const fault = '2 s c1 transaction b=2 c=2 to n1\n2015 ms drop n1>n2#1\n2025 ms crash n1';
      return countReads(`${story}\n${fault}`) - countReads(story);
    };
    logReadsAfter(50); // The first steps of a protocol in a process are run twice as a check.
    expect(logReadsAfter(50)).toBe(logReadsAfter(5));
  });
});

describe('a decision counts although its node crashes during an unrelated disk write', () => {
  it('in two-phase commit', () => {
    // n3 aborts at 240 ms, while it writes c2's transaction.
    const run = storyRun(
      twoPhaseCommit,
      `# (ends 300 ms)
      with by-hand, disks 10 ms
      without two-phase-commit/no-unilateral-abort
      20 ms c1 transaction b=1 c=1 to n1
      54 ms cut n1>n3
      225 ms c2 transaction g=1 to n3
      242 ms crash n3`,
    );
    expect(verdictOf(run, 'two-phase-commit/atomicity')).toBe(false);
  });

  it('in three-phase commit', () => {
    // n3 aborts at 340 ms. Its decision is not forced, so the only pending write is c2's vote.
    const run = storyRun(
      threePhaseCommit,
      `# (ends 400 ms)
      with by-hand, disks 10 ms, onSilence alone
      without three-phase-commit/force-decision
      20 ms c1 transaction b=1 c=1 to n1
      54 ms cut n1>n3
      315 ms c2 transaction g=1 to n4
      342 ms crash n3`,
    );
    expect(verdictOf(run, 'three-phase-commit/atomicity')).toBe(false);
  });

  it('in Paxos Commit', () => {
    // n1 commits at 80 ms despite n3's abort, while it writes c2's transaction.
    const run = storyRun(
      paxosCommit,
      `# (ends 200 ms)
      with by-hand, disks 10 ms, refuses n3
      without paxos-commit/every-instance
      20 ms c1 transaction c=1 to n1
      65 ms c2 transaction a=1 to n1
      82 ms crash n1`,
    );
    expect(verdictOf(run, 'paxos-commit/consistency')).toBe(false);
  });
});

it('two-phase commit reruns a duplicate request if a restart erased its unforced abort', () => {
  const run = storyRun(
    twoPhaseCommit,
    `# (ends 900 ms)
    with by-hand
    20 ms c1 transaction b=1 to n1
    21 ms duplicate c1>n1#1
    22 ms delay c1>n1#1 by 500 ms
    25 ms cut n1>n2
    300 ms crash n1
    350 ms heal, restart n1`,
  );
  expect(judgeRun(run, { properties: ['two-phase-commit/failed-leaves-nothing'] })).toMatchObject([
    { holds: false, promised: false },
  ]);
  expect(verdictOf(run, 'two-phase-commit/atomicity')).toBe(true);
});

it.each([1, 2, 3])(
  'two-phase commit never commits a failed request that was sent once (seed %i)',
  (seed) => {
    const run = storyRun(
      twoPhaseCommit,
      `# (ends 3 s)
    with seed ${seed}, nodes 4, loss 0.1, attempts 1, timeout 300 ms, c1 c2 transaction on a b c every 20 ms to 80 ms
    1 s crash n1 n2
    1.2 s restart n1 n2`,
    );
    expect(run.operations.map(({ outcome }) => outcome)).toContain('fail');
    expect(verdictOf(run, 'two-phase-commit/failed-leaves-nothing')).toBe(true);
  },
);

it('Paxos Commit counts a received decision while an earlier one waits for the disk', () => {
  // n1 commits c1#1 before its own acceptor record is stored, and then receives Commit for c2#1.
  const run = storyRun(
    paxosCommit,
    `# (ends 260 ms)
    with by-hand
    0 ms disk n1 latency 100 ms
    20 ms c2 transaction a=1 to n2
    141 ms c1 transaction c=1 to n1
    165 ms delay commit from n2 to n1 by 50 ms
    240 ms crash n1`,
  );
  const setup = { hasInstantDisks: false } as MonitorSetup; // the reader uses no other field
  const read = finalDecisions(paxosCommitNode.read)(setup);
  const decisions = [...run.records]
    .flatMap((record) => read(record))
    .filter(({ node }) => node === 'n1');
  expect(decisions.map(({ record }) => operationOf(record.transaction))).toEqual(['c2#1']);
});

it.each([
  ['45 ms crash n1', true],
  ['45 ms link n1>n2 n1>n3 latency 400 ms', false],
  ['35 ms disk n1 latency 400 ms', false],
  ['42 ms fire silence of n2\n43 ms fire silence of n2', false],
  ['55 ms hold', false],
])('three-phase commit guarantees atomicity only with accurate timeouts: %s', (fault, holds) => {
  const run = storyRun(
    threePhaseCommit,
    `# (ends 2 s)\nwith by-hand\n20 ms c1 transaction b=1 c=1 to n1\n${fault}`,
  );
  expect(judgeRun(run, { properties: ['three-phase-commit/atomicity'] })).toMatchObject([
    { holds, promised: holds },
  ]);
});
