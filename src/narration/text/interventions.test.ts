import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { killOrRestart, pauseOrResume } from '../../session/actions/node-actions.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { interventionText } from './interventions.ts';

const cluster = (...done: readonly Intervention[]): Run => {
  const run = Run.start(raft, {
    protocol: 'raft',
    seed: 1,
    nodes: 3,
    clients: [{}],
    script: [],
    untilMicros: 1_000_000,
  });
  for (const intervention of done) run.intervene(intervention);
  return run;
};

describe('toggle actions', () => {
  it('crashes a running or paused node, and restarts a crashed one', () => {
    expect(killOrRestart(cluster().world, 'n1')).toEqual({ kind: 'kill', node: 'n1' });
    const paused = cluster({ kind: 'pause', node: 'n1' });
    expect(killOrRestart(paused.world, 'n1')).toEqual({ kind: 'kill', node: 'n1' });
    const down = cluster({ kind: 'kill', node: 'n1' });
    expect(killOrRestart(down.world, 'n1')).toEqual({ kind: 'restart', node: 'n1' });
  });

  it('pauses and resumes a node, and ignores a crashed one', () => {
    expect(pauseOrResume(cluster().world, 'n1')).toEqual({ kind: 'pause', node: 'n1' });
    const paused = cluster({ kind: 'pause', node: 'n1' });
    expect(pauseOrResume(paused.world, 'n1')).toEqual({ kind: 'resume', node: 'n1' });
    expect(pauseOrResume(cluster({ kind: 'kill', node: 'n1' }).world, 'n1')).toBeNull();
  });

  it('leaves clients alone', () => {
    expect(killOrRestart(cluster().world, 'c1')).toBeNull();
    expect(pauseOrResume(cluster().world, 'c1')).toBeNull();
  });
});

describe('describing interventions', () => {
  it.each<readonly [Intervention, string]>([
    [{ kind: 'kill', node: 'n1' }, 'crash n1'],
    [{ kind: 'wipeDisk', node: 'n1' }, 'wipe n1’s disk'],
    [{ kind: 'partition', groups: [['n4', 'n5']] }, 'isolate n4 and n5'],
    [
      { kind: 'partition', groups: [['n1', 'n2', 'c1'], ['n3']] },
      'partition n3 from n1, n2 and c1',
    ],
    [{ kind: 'partition', groups: [['n1'], ['n2'], ['n3']] }, 'partition n1 | n2 | n3'],
    [
      { kind: 'delay', message: 'n1>n2#3', byMicros: 50_000 },
      'delay a message from n1 to n2 by 50 ms',
    ],
    [
      { kind: 'setLink', from: 'n1', settings: { loss: 0.25, latencyMicros: [1_000, 2_000] } },
      'set n1 → every node to latency 1 ms to 2 ms, 25 % loss',
    ],
    [
      { kind: 'setLink', to: 'n1', settings: { latencyMicros: [1_000, 1_000] } },
      'set every node → n1 to latency 1 ms',
    ],
    [
      { kind: 'operation', client: 'c1', operation: { kind: 'get', key: 'x' }, to: 'n2' },
      'c1: get x to n2',
    ],
    [{ kind: 'betray', node: 'n1', behaviour: null }, 'make n1 honest again'],
    [
      { kind: 'betray', node: 'n1', behaviour: 'liar', towards: ['n2', 'n3'] },
      'make n1 Byzantine (liar towards n2 and n3)',
    ],
  ])('%j is "%s"', (intervention, text) => {
    expect(interventionText(intervention)).toBe(text);
  });
});
