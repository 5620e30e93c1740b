import { expect, it } from 'vitest';
import { loadProtocol } from '../../../protocols/index.ts';
import { presimulateRun } from '../../../session/comparison/record-run.ts';
import { loadRunsWithAndWithoutRule } from './load-show-why.ts';

const playWithout = async (rule) => {
  const protocol = await loadProtocol(rule.split('/')[0]);
  const stored = protocol.ruleScenarios().find((each) => each.rule === rule);
  const { sides, untilMicros } = await loadRunsWithAndWithoutRule(protocol, stored);
  expect(sides[1].scenario.script).not.toEqual(stored.scenario.script);
  return (await presimulateRun(protocol, sides[1].scenario, untilMicros)).run;
};

const sendersTo = (run, node) => {
  const received = [...run.records].filter((each) => each.kind === 'deliver' && each.node === node);
  return [...new Set(received.map(({ message }) => message.from))].sort().join(' ');
};

it.each([
  ['raft/one-vote-a-term', { n2: 'n1 n3', n5: 'n1 n4' }],
  ['paxos/keep-promise', { n1: 'c1 n3 n4', n2: 'c2 n4 n5' }],
  ['paxos/adopt-accepted', { n1: 'c1 n3 n4', n2: 'c2 n4 n5' }],
])('gives the rivals quorums that share one server without %s', async (rule, senders) => {
  const run = await playWithout(rule);
  for (const [node, expected] of Object.entries(senders))
    expect(sendersTo(run, node)).toBe(expected);
});

it('commits a write on each side of a partition without raft/majority', async () => {
  const { broken, world } = await playWithout('raft/majority');
  expect(world.isCut('n1', 'n4')).toBe(true);
  expect(broken.map(({ monitor }) => monitor.id)).toEqual(['raft/state-machine-safety']);
});
