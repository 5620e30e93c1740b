import { describe, expect, it, vi } from 'vitest';
import { DurabilityWatch } from '../../check/durability/durability-watch.ts';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { draw, randomBelow, streamKey } from '../../sim/data/random.ts';
import { milliseconds, seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { createDurabilityReader } from './with-durability.ts';

const SERVERS = ['n1', 'n2', 'n3'];
const WIPE_ALL: readonly Intervention[] = (['kill', 'wipeDisk', 'restart'] as const).flatMap(
  (kind) => SERVERS.map((node) => ({ kind, node })),
);

/** Returns 40 s of writes and reads, in the middle of which every server loses its disk. */
const startRun = async (id: string): Promise<Run> => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new Error(`There is no protocol ${id}.`);
  const everyMicros = [milliseconds(40), milliseconds(80)] as const;
  const run = Run.start(protocol, {
    protocol: id,
    seed: 1,
    nodes: SERVERS.length,
    clients: [{ workload: { everyMicros, keys: ['x', 'y', 'z'], operations: ['put', 'get'] } }],
    script: WIPE_ALL.map((intervention) => ({ atMicros: seconds(25), intervention })),
    untilMicros: seconds(40),
  });
  run.advanceTo(seconds(40));
  return run;
};

const caughtUp = (read: () => DurabilityWatch | null): DurabilityWatch => {
  for (;;) {
    const watch = read();
    if (watch !== null) return watch;
  }
};

describe.each(['raft', 'primary-backup'])('the durability of a long run of %s', (id) => {
  it('is judged at any moment as by a replay from the first event', async () => {
    const run = await startRun(id);
    const read = createDurabilityReader(run);
    const kinds = new Set<string>();
    for (let count = 0; count < 10; count++) {
      run.seekTo(randomBelow(draw(streamKey(1, 'seek'), count), seconds(40)));
      const found = lostWritesOf(run, caughtUp(read));
      expect(found).toEqual(lostWritesOf(run));
      kinds.add(found.verdict.kind);
    }
    expect(kinds).toEqual(new Set(['holds', 'violated']));
  });

  it('is judged afresh after an intervention in the past', async () => {
    const run = await startRun(id);
    const read = createDurabilityReader(run);
    caughtUp(read);
    run.seekTo(seconds(20));
    for (const intervention of WIPE_ALL) run.intervene(intervention);
    run.advanceTo(seconds(22));
    const found = lostWritesOf(run, caughtUp(read));
    expect(found.verdict.kind).toBe('violated');
    expect(found).toEqual(lostWritesOf(run));
  });

  it('reads only the events since a checkpoint after a step back', async () => {
    const run = await startRun(id);
    const read = createDurabilityReader(run);
    caughtUp(read);
    run.stepBack();
    const observe = vi.spyOn(DurabilityWatch.prototype, 'observe');
    caughtUp(read);
    expect(observe.mock.calls.length).toBeLessThan(run.eventCount / 2);
  });
});
