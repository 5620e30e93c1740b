import { expect, it } from 'vitest';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { defineProtocol, invariant, ms } from '../index.ts';
import maxGossip from '../testing/max-gossip.ts';

const play = (protocol: Protocol): Run => {
  const [first] = protocol.scenarios;
  if (first === undefined) throw new Error('There is no scenario.');
  const run = Run.start(protocol, first.scenario);
  run.advanceTo(ms(500));
  return run;
};

const idle = { id: 'idle', initialState: () => ({}), states: { running: {} } };

it('gives a minimal protocol a playground, descriptions and a guaranteed invariant', () => {
  const run = play(maxGossip);
  expect(run.broken).toEqual([]);
  expect(maxGossip.describeNode(run.world.node('n1').state)).toMatchObject({
    role: 'Running',
    value: 'max=2',
  });
  expect(maxGossip.describeMessage({ type: 'gossip', ...{ max: 2 } }).label).toBe('gossip max=2');
  expect(maxGossip.guarantees).toMatchObject([{ verdict: 'max-gossip/validity', holds: true }]);
});

it('reports the first event that violates an invariant, and shows it crashes and restarts', () => {
  const run = play(
    defineProtocol({
      ...idle,
      invariants: [invariant('two up', (nodes) => nodes.filter(({ up }) => up).length >= 2)],
      stories:
        '# crash: Crashes (ends 1 s)\nServers crash.\nwith nodes 3\n10 ms kill n1\n20 ms restart n1\n30 ms kill n2\n40 ms kill n3',
    }),
  );
  expect(run.broken).toMatchObject([
    { monitor: { id: 'idle/two-up' }, atMicros: ms(40), violation: { nodes: ['n3'] } },
  ]);
});

it('stops a run whose invariant throws', () => {
  const protocol = defineProtocol({
    ...idle,
    invariants: [invariant('bad', () => JSON.parse(''))],
  });
  expect(() => play(protocol)).toThrow(/“Bad” could not be checked at 0 s: SyntaxError/);
});

it('compares replicas regardless of insertion order', () => {
  const protocol = defineProtocol({
    ...idle,
    initialState: ({ id, peers }) => ({ all: new Set([id, ...peers]) }),
    replicas: { fields: ['all'] },
  });
  expect(protocol.describeNode(play(protocol).world.node('n3').state).replica).toEqual([
    ['n1', 'n2', 'n3'],
  ]);
});

it.each<[object, string]>([
  [{ id: 'My Protocol' }, 'lower-case words'],
  [{ states: {} }, 'at least one state'],
  [{ initialState: undefined }, 'needs an initialState'],
  [{ initialState: () => {} }, 'must return an object'],
  [{ initialState: () => ({ role: 'leader' }) }, '"role" is reserved'],
  [{ clients: { operation: [] } }, 'unknown option clients.operation'],
  [{ clients: { operations: ['lock'] } }, 'lock(key)'],
  [{ invariants: [invariant('a', () => true), invariant('a', () => true)] }, 'Two properties'],
])('explains the mistake in %j', (mistake, message) => {
  expect(() => play(defineProtocol({ ...idle, ...mistake }))).toThrow(message);
});
