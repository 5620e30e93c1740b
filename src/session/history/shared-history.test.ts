import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { Run } from '../../sim/run/run.ts';

const { scenario } = raft.scenarios.find(({ id }) => id === 'playground');

const playTo = (micros: number): Run => {
  const run = Run.start(raft, scenario);
  run.advanceTo(micros);
  return run;
};

it('gives each of two runs with one history its own position', () => {
  const run = playTo(2_000_000);
  run.seekTo(700_001);
  const other = run.share();
  run.seekTo(1_500_000);
  expect([other.nowMicros, other.fingerprint()]).toEqual([700_001, playTo(700_001).fingerprint()]);
  other.seekTo(2_000_000);
  expect(other.fingerprint()).toBe(playTo(2_000_000).fingerprint());
  expect(other.operations).toEqual(playTo(2_000_000).operations);
  expect(run.fingerprint()).toBe(playTo(1_500_000).fingerprint());
});

it('refuses to change or extend a shared history', () => {
  const run = playTo(500_000);
  const other = run.share();
  expect(() => run.intervene({ kind: 'kill', node: 'n1' })).toThrow('cannot change');
  expect(() => other.advanceTo(1_000_000)).toThrow('cannot change');
});
