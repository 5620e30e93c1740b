import fc from 'fast-check';
import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { describedIn, libraryRun, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { serverNode } from '../algorithm/server.ts';
import { isStable } from '../algorithm/state.ts';
import { chainReaction } from '../index.ts';

it('completes writes after the middle server and the head are removed', () => {
  const run = libraryRun(chainReaction, 'chain-repair');
  expect(run.operations.map(({ outcome }) => outcome)).toEqual(['ok', 'ok']);
  expect(describedIn(run, 'n4').value).toBe('x=2');
});

it('releases a held write when the tail of its dependency is removed', () => {
  const run = storyRun(
    chainReaction,
    `# (ends 300 ms)
    with by-hand
    10 ms crash n3
    20 ms c1 put x=1 to n1, c1 put y=2 to n4
    150 ms remove n3`,
  );
  expect(run.operations[1]?.outcome).toBe('ok');
});

it('does not repeat a duplicated write at the new head', () => {
  const run = storyRun(
    chainReaction,
    `# (ends 400 ms)
    with by-hand
    20 ms c1 put x=1 to n4
    25 ms duplicate c1>n4#1, delay c1>n4#1 by 200 ms
    150 ms remove n1`,
  );
  expect(describedIn(run, 'n3').logLength).toBe(1);
});

it('refuses operations on a key whose whole chain was removed', () => {
  const run = storyRun(
    chainReaction,
    `# (ends 200 ms)
    with by-hand
    10 ms remove n1 n2 n3
    20 ms c1 put x=1 to n4, c1 get x to n4, c1 put y=2 to n4`,
  );
  expect(run.operations.map(({ outcome }) => outcome)).toEqual(['fail', 'fail', 'ok']);
});

it('stays causally consistent and stabilises every surviving write through two removals', () => {
  const failures = fc.integer({ min: 1, max: 3 }).chain((centres) =>
    fc.record({
      centres: fc.constant(centres),
      seed: fc.nat(),
      k: fc.integer({ min: 1, max: 3 }),
      servers: fc.uniqueArray(fc.integer({ min: 1, max: 3 * centres + 1 }), {
        minLength: 4,
        maxLength: 4,
      }),
      gapMillis: fc.nat(150),
      outage: fc.constantFrom(['crash', 'restart'], ['pause', 'resume'], ['isolate', 'heal']),
    }),
  );
  fc.assert(
    fc.property(failures, ({ centres, gapMillis, k, outage, seed, servers: [a, b, c, d] }) => {
      const run = storyRun(
        chainReaction,
        `# (ends 4 s)
        with seed ${seed}, nodes ${3 * centres + 1}, dataCentres ${centres}, k ${k}, resend 80 ms, timeout 100 ms
        with latency 1 ms to 20 ms, loss 0.05, duplication 0.1, disks 1 ms to 5 ms, first random
        with c1 c2 c3 c4 put get on x y z every 5 ms to 30 ms until 900 ms
        200 ms cut n${a}>n${d}
        260 ms ${outage[0]} n${c}
        300 ms remove n${a}
        302 ms crash n${d}, restart n${d}
        ${302 + gapMillis} ms remove n${b}
        480 ms ${outage[1]} n${c}
        900 ms heal, link *>* loss 0`,
      );
      expect(run.broken.map(({ violation }) => violation.sentence)).toEqual([]);
      expect(verdictOf(run, 'causal-convergence')).toBe(true);
      expect(verdictOf(run, 'convergence')).toBe(true);
      for (const id of [c, d]) {
        const server = serverNode.of(run.world.node(`n${id}`).state);
        const log = [...server.log];
        expect(log.filter((write) => !isStable(server, write))).toEqual([]);
        expect(new Set(log.map((write) => write.id)).size).toBe(log.length);
      }
    }),
    { seed: 1, numRuns: 12, endOnFailure: true },
  );
});

it('recovers a removed head’s write from a data centre that was still holding it', () => {
  const run = storyRun(
    chainReaction,
    `# (ends 900 ms)
    with by-hand, dataCentres 2, k 1
    0 ms cut n1>n3
    20 ms c1 put x=1 to n1
    100 ms cut n2>n1, c1 put y=2 to n2
    200 ms remove n2
    300 ms heal`,
  );
  expect(describedIn(run, 'n1').value).toBe('x=1 y=2');
});

it('reports a reader of a lost version whose writes stay held, as outside the guarantee', () => {
  const run = storyRun(
    chainReaction,
    `# (ends 2 s)
    with by-hand, resend 50 ms
    0 ms cut n1>n2
    20 ms c1 put x=1 to n1
    60 ms c2 get x to n1
    100 ms remove n1, heal
    150 ms c2 put y=2 to n2`,
  );
  expect(run.operations[1]?.result).toMatchObject({ value: '1' });
  expect(judgeRun(run, { properties: ['chain-reaction/waits-end'] })).toMatchObject([
    { status: 'violated', promised: false },
  ]);
  expect(run.broken[0]?.violation.assumption).toContain('every server that had x@1 was removed');
});

it('still guarantees termination after a removal that loses no version', () => {
  const story = `# (ends 2 s)
    with by-hand, resend 50 ms, k 1
    10 ms remove n2
    20 ms c1 put x=1 to n1, c1 put y=2 to n4`;
  const judge = (protocol: typeof chainReaction) =>
    judgeRun(storyRun(protocol, story), { properties: ['chain-reaction/waits-end'] });
  expect(judge(chainReaction)).toMatchObject([{ status: 'holds', promised: true }]);
  expect(judge(mutantOf(chainReaction, 'depDone', () => {}))).toMatchObject([
    { status: 'violated', promised: true },
  ]);
});

it('moves a pending read to the new head when its whole prefix is removed', () => {
  const run = storyRun(
    chainReaction,
    `# (ends 400 ms)
    with by-hand, k 1
    20 ms c1 put x=1 to n1
    100 ms crash n1, c1 get x to n4
    150 ms remove n1`,
  );
  expect(run.operations[1]?.result).toEqual({ kind: 'value', value: '1' });
});

it('reports the write that a removed head took with it as lost', () => {
  expect(verdictOf(libraryRun(chainReaction, 'lost-version'), 'no-lost-writes')).toBe(false);
});
