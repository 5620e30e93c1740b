import { expect, it, vi } from 'vitest';
import { listRunStops, loadNarrator } from '../../narration/index.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { raft } from '../../protocols/raft/index.ts';
import { OPEN_SUBJECT } from '../../scenario/stories/subject.ts';
import { Run } from '../../sim/run/run.ts';
import { eventDispatcherOf } from '../history/run-reader.ts';
import { performExperiment } from '../testing/standard-experiments.ts';
import { clusterSummaryOf } from './cluster-summary.ts';

await loadNarrator(raft);

it('makes no forecast at a moment that a seek only passes', () => {
  const run = Run.start(raft, freePlayOf(raft).scenario);
  run.advanceTo(1_000_000);
  run.intervene({ kind: 'kill', node: 'n3' });
  const fork = vi.spyOn(run, 'fork');
  const forked = [true, false].map((isSeeking, revision) => {
    eventDispatcherOf(run).isSuspended = isSeeking;
    clusterSummaryOf({ run, revision, subject: OPEN_SUBJECT });
    return fork.mock.calls.length > 0;
  });
  expect(forked).toEqual([false, true]);
});

it('strikes out a write at the stop that tells of its discarding, from either direction', () => {
  const { run, pausesMicros } = performExperiment(raft, 'partition');
  const stop = listRunStops(run).find(({ text }) => /discard x=1/.test(text))!;
  const moments = [stop.atMicros, pausesMicros[1] - 1, stop.atMicros, pausesMicros[2]];
  const struck = moments.map((micros, revision) => {
    run.seekTo(micros);
    const { servers } = clusterSummaryOf({ run, revision, subject: OPEN_SUBJECT })!;
    return servers.flatMap(({ discarded }) => discarded.map(({ label }) => label)).join();
  });
  expect(struck).toEqual(['x=1,x=1', '', 'x=1,x=1', '']);
});
