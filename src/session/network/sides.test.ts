import { expect, it } from 'vitest';
import { gossip } from '../../protocols/gossip/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { presetPartitions, sidesWithRunningServer } from './sides.ts';

/** With five Raft servers, n3 leads. */
const runOf = (protocol: Protocol, nodes: number, script: Scenario['script'] = []): Run => {
  const scenario = { protocol: protocol.id, seed: 42, nodes, clients: [], script };
  const run = Run.start(protocol, { ...scenario, untilMicros: 1_000_000 });
  run.advanceTo(500_000);
  return run;
};

const choicesIn = (run: Run, selected: string | null = null) =>
  presetPartitions(run, selected).map(({ label, servers }) => `${label}: ${servers.join(' ')}`);

it('offers partitions with the leader on either side, each only once', () => {
  const choices = [
    'Isolate the leader: n3',
    'Put the leader in a minority: n3 n4',
    'Split off a minority: n4 n5',
  ];
  expect(choicesIn(runOf(raft, 5))).toEqual(choices);
  expect(choicesIn(runOf(raft, 5), 'n3')).toEqual(choices);
  expect(choicesIn(runOf(raft, 5), 'n1')).toContain('Isolate n1: n1');
});

it('does not offer to isolate a crashed server', () => {
  const run = runOf(gossip, 6, [{ atMicros: 1_000, intervention: { kind: 'kill', node: 'n1' } }]);
  expect(choicesIn(run)[0]).toBe('Isolate n2: n2');
  expect(choicesIn(run, 'n1')[0]).toBe('Isolate n2: n2');
});

it('offers partitions of a cluster without a leader, however small', () => {
  expect(choicesIn(runOf(gossip, 2))).toEqual(['Isolate n1: n1']);
  expect(choicesIn(runOf(gossip, 6))).toEqual([
    'Isolate n1: n1',
    'Split off a minority: n5 n6',
    'Split in half: n4 n5 n6',
  ]);
});

it('sends a side’s requests to its leader, or else to its first running server', () => {
  const run = runOf(raft, 5, [
    { atMicros: 499_000, intervention: { kind: 'partition', groups: [['n2', 'n3'], ['n5']] } },
    { atMicros: 499_000, intervention: { kind: 'kill', node: 'n1' } },
    { atMicros: 499_000, intervention: { kind: 'kill', node: 'n5' } },
  ]);
  expect(sidesWithRunningServer(run)).toEqual([
    { servers: ['n1', 'n4'], target: 'n4' },
    { servers: ['n2', 'n3'], target: 'n3' },
  ]);
});

it.each([
  [25, 10],
  [36, 12],
  [20, 5],
])('splits a grid of %i servers between its rows', (nodes, size) => {
  const minority = presetPartitions(runOf(gossip, nodes), null).find(
    ({ label }) => label === 'Split off a minority',
  );
  expect(minority?.servers).toHaveLength(size);
  expect(minority?.servers.at(-1)).toBe(`n${nodes}`);
});
