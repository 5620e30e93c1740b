import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { libraryRun, storyRun } from '../../testing/scenario-runs.ts';
import type { MultiPaxos } from '../algorithm/server.ts';
import { multiPaxos } from '../index.ts';

const statusOf = (run) =>
  judgeRun(run, { properties: ['multi-paxos/somebody-can-be-served'] })[0]?.status;

const FAILOVER = `# (ends 5 s)
with even, members 3
0 ms    campaign n1
100 ms  c1 administer members n3 n4 n5 to n1
600 ms  crash n1 n2`;

it('holds if the new configuration elects a leader after the old one has crashed', () => {
  expect(statusOf(storyRun(multiPaxos, FAILOVER))).toBe('holds');
});

it('is violated if no server campaigns after a reconfiguration', () => {
  const mutant = mutantOf<MultiPaxos>(multiPaxos, 'leaderTimeout', (node, _, campaign) => {
    if (node.state.machine.configurations.length === 1) campaign();
    else node.setTimer('leaderTimeout', node.parameters.leaderTimeoutMaximum);
  });
  expect(statusOf(storyRun(mutant, FAILOVER))).toBe('violated');
});

it('is pending while the new configuration has no quorum', () => {
  expect(statusOf(libraryRun(multiPaxos, 'drowned-sailors'))).toBe('undecided');
});
