import { expect, it } from 'vitest';
import { loadProtocol } from '../../../../protocols/index.ts';
import { storyRun } from '../../../../protocols/testing/scenario-runs.ts';
import { loadVariableReader } from '../../../../session/variables/load-reader.ts';
import { machineStatesOf } from './machine-states.ts';

it.each([
  ['primary-backup', 'failover election', 'backup, candidate, primary'],
  ['primary-backup', 'failover order', 'backup, primary'],
  ['primary-backup', 'failover controller', 'backup, primary, controller'],
  ['leader-election', 'algorithm bully', 'follower, electing, candidate, waiting, leader'],
  ['leader-election', 'algorithm ring', 'follower, electing, participant, leader'],
  ['gossip', 'rumours none, antiEntropy push', 'susceptible, infective'],
  ['three-phase-commit', 'termination sites', 'recovering, idle, uncertain, committable'],
  ['cache-consistency', 'method callbacks', 'starting, serving, invalidating, idle'],
])('lists only the states that %s uses with %s', async (id, settings, expected) => {
  const protocol = await loadProtocol(id);
  const run = storyRun(protocol, `# (ends 10 ms)\nwith nodes 4, ${settings}`);
  const node = run.world.node('n2');
  const { unusedStates } = await loadVariableReader(protocol);
  const { states } = machineStatesOf(run, node, [], unusedStates(node.state));
  expect(states.map(({ name }) => name).join(', ')).toBe(expected);
});
