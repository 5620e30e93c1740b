import { expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import { scenarioOf } from '../protocols/testing/scenario-runs.ts';
import { Run } from '../sim/run/run.ts';
import { StageViewModelBuilder } from './stage-view.ts';

const labelsAt = async (id: string, millis: number) => {
  const protocol = await loadProtocol(id);
  const run = Run.start(protocol, scenarioOf(protocol, 'first-visit'), { monitors: false });
  run.advanceTo(millis * 1_000);
  return [...new StageViewModelBuilder().build(run).labels.values()];
};

it('marks a suspicion on the suspect, not on the accuser', async () => {
  const labels = await labelsAt('swim', 707);
  expect(labels.map(({ suspicion }) => suspicion)).toEqual(['', '', '', 'suspected by n1', '']);
});

it('tints the servers that hold a suspicion, where the cluster stores no values', async () => {
  const labels = await labelsAt('swim', 707);
  expect(labels.map(({ tint }) => tint)).toEqual([expect.any(String), null, null, null, null]);
});

it('names only the ends of a chain', async () => {
  expect((await labelsAt('chain-reaction', 0)).map(({ role }) => role)).toEqual([
    'Head of x',
    '',
    'Tail of x',
    '',
  ]);
});

it('shows diverged values whole and in different colours', async () => {
  const labels = await labelsAt('crdt', 715);
  expect(labels.map(({ data }) => /doc=\w+/.exec(data)?.[0])).toEqual([
    'doc=cat',
    'doc=at',
    'doc=ats',
  ]);
  expect(new Set(labels.map(({ tint }) => tint)).size).toBe(3);
});

it('leaves out the role that most servers have in a large cluster', async () => {
  const protocol = await loadProtocol('gossip');
  const run = Run.start(protocol, scenarioOf(protocol, 'playground'), { monitors: false });
  run.advanceTo(805_000);
  const { labels, nodes } = new StageViewModelBuilder().build(run);
  expect([...nodes.values()].filter(({ role }) => role === 'Infective').length).toBeGreaterThan(12);
  expect([...labels.values()].map(({ role }) => role)).not.toContain('Infective');
});

it('names the groups in which a leader is stale', async () => {
  const protocol = await loadProtocol('multi-raft');
  const isolation = {
    kind: 'partition',
    groups: [
      ['n1', 'n2', 'n3'],
      ['n4', 'n5'],
    ],
  } as const;
  const scenario = {
    ...scenarioOf(protocol, 'playground'),
    script: [{ atMicros: 1_500_000, intervention: isolation }],
  };
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(1_500_000);
  const roleOfN3 = () => new StageViewModelBuilder().build(run).labels.get('n3')?.role;
  expect(roleOfN3()).toBe('Leads G3');
  run.advanceTo(1_850_000);
  expect(roleOfN3()).toMatch(/^Leads .*stale\)$/);
});
