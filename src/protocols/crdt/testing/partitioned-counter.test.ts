import { expect, it } from 'vitest';
import { lostWritesOf } from '../../../check/durability/run-lost-writes.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../../sim/data/random.ts';
import { Run } from '../../../sim/run/run.ts';
import { freePlayOf } from '../../free-play.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { crdt } from '../index.ts';

const SPLIT_COUNTER = `# (ends 3 s)
with free-play, nodes 3
1 s isolate n3
1.2 s c1 add likes 2 to n1
1.4 s c2 add likes 3 to n3
2 s c1 get likes to n1`;

it.each([
  ['while the other side holds it', '', 0],
  ['once its only disk is wiped', '2.5 s crash n3\n2.6 s wipe n3', 1],
])('judges an increment that a read misses, %s', (_, faults, lost) => {
  const run = storyRun(crdt, `${SPLIT_COUNTER}\n${faults}`);
  run.advanceTo(run.scenario.untilMicros);
  expect(lostWritesOf(run).count).toBe(lost);
});

it('loses no increment to partitions alone', () => {
  for (let seed = 1; seed <= 10; seed++) {
    let draws = 0;
    const choose = (items) => pick(draw(streamKey(seed, crdt.id), draws++), items);
    const run = Run.start(crdt, { ...freePlayOf(crdt).scenario, seed });
    for (let step = 0; step < 10; step++) {
      const { world } = run;
      const to = choose(world.nodeIds.filter(isServerId));
      const client = choose(world.nodeIds.filter((each) => !isServerId(each)));
      const request = (operation) => ({ kind: 'operation', client, to, operation });
      const add = request({ kind: 'add', key: 'likes', amount: choose([1, 1, 2, 5]) });
      const split = { kind: 'partition', groups: [[to]] };
      run.intervene(choose([add, add, request({ kind: 'get', key: 'likes' }), split]));
      run.advanceTo(run.nowMicros + choose([15_000, 100_000]));
      expect(lostWritesOf(run).verdict.sentence, `Seed ${seed}`).toBeUndefined();
    }
  }
});
