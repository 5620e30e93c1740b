import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { clockNode } from '../algorithm/node.ts';
import { clockSync } from '../index.ts';
import { TrueClocks } from '../properties/true-clocks.ts';
import { note } from '../teaching/notes.ts';

const play = (endMillis: number, settings: string, script = '', protocol = clockSync) =>
  storyRun(protocol, `# (ends ${endMillis} ms)\nwith textbook, ${settings}\n${script}`);

const errorsOf = (run) => {
  const clocks = new TrueClocks();
  for (const record of run.records) clocks.observe(record);
  return clocks.readAll(run.nowMicros).map(({ errorMicros }) => errorMicros / 1_000);
};

it.each([
  ['cristian', 2],
  ['ntp', 2],
  ['berkeley', 3],
])('%s sends %i(N − 1) messages in a poll interval', (algorithm, factor) => {
  for (const nodes of [2, 5, 9]) {
    const { records } = play(400, `nodes ${nodes}, algorithm ${algorithm}`);
    expect([...records].flatMap(({ sent }) => sent)).toHaveLength(factor * (nodes - 1));
  }
});

it.each(['cristian', 'ntp'])('%s errs by half the difference of the two delays', (algorithm) => {
  const links = '0 ms link n2>n1 latency 17 ms, link n1>n2 latency 3 ms';
  const run = play(1_400, `nodes 2, algorithm ${algorithm}, disk n2 {"skew": 30}`, links);
  expect(errorsOf(run)).toEqual([0, (17 - 3) / 2]);
});

it('computes θ = 40 ms and δ = 40 ms from the timestamps 100, 160, 162 and 142', () => {
  const run = play(200, 'nodes 2, algorithm ntp, latency 20 ms, disk n1 {"skew": 40}');
  expect(clockNode.of(run.world.node('n2').state).samples).toMatchObject([
    {
      t1: 100_000,
      t2: 160_000,
      t3: 162_000,
      t4: 142_000,
      offsetMicros: 40_000,
      delayMicros: 40_000,
    },
  ]);
});

it('corrects an outlier without letting it move the Berkeley average', () => {
  const skews = 'disk n2 {"skew": 30}, disk n3 {"skew": -6}, disk n4 {"skew": -5000}';
  expect(errorsOf(play(400, `nodes 4, algorithm berkeley, ${skews}`))).toEqual([8, 8, 8, 8]);
});

it('does not correct an offset again while a long slew is in progress', () => {
  expect(errorsOf(play(2_120, 'nodes 2, disk n2 {"skew": 600}'))).toEqual([0, 100]);
});

it('does not guarantee accuracy if the time server is wrong', () => {
  const [verdict] = judgeRun(play(300, 'nodes 2, disk n1 {"skew": 50}'), {
    properties: ['clock-sync/accuracy'],
  });
  expect(verdict).toMatchObject({ status: 'violated', promised: false });
});

it('follows the hardware clocks through drift, jumps and a crash', () => {
  const script = `10 ms clock n2 rate 1.37
    33 ms crash n2, jump n2 back by 70 ms
    50 ms clock n2 rate 0.3, restart n2`;
  const run = play(90, 'nodes 2', script);
  expect(errorsOf(run)[1]).toBe((run.world.node('n2').localMicros - run.nowMicros) / 1_000);
});

it.each([
  ['nodes 2, minDelay 21 ms', 'Increase maxDelay'],
  ['nodes 2, maxDelay 100 ms', 'Increase pollInterval'],
  ['nodes 2, disk n2 {"skew": 1e15}', 'up to a day'],
  ['nodes 2, disk n2 {"drift": 1}', 'The fields are clock, skewMillis'],
])('refuses “%s”', (settings, message) => {
  expect(() => play(100, settings)).toThrow(message);
});

it('leaves accuracy and precision pending while a wrong clock is still slewing', () => {
  const verdicts = judgeRun(play(1_000, 'nodes 3, disk n2 {"skew": 5000}'));
  for (const id of ['clock-sync/accuracy', 'clock-sync/precision'])
    expect(verdicts.find((each) => each.id === id)).toMatchObject({
      holds: null,
      sentence: expect.stringContaining('first correction'),
    });
});

it.each([
  ['the largest set, although the median is outside it', [0, -10, -400, -800, -1_200], -5],
  ['no two clocks further apart than the limit', [0, 150, 160, 310, 340], 240],
  ['a set without the master', [0, -500, -520], -510],
  ['the master’s set in a tie', [0, -20, -900, -910], -10],
])('the Berkeley master averages %s', (_, skews, average) => {
  const disks = skews.map((skew, index) => `disk n${index + 1} {"skew": ${skew}}`);
  const run = play(200, `nodes ${skews.length}, algorithm berkeley, ${disks.join(', ')}`);
  expect(clockNode.of(run.world.node('n1').state).lastCorrectionMicros).toBe(average * 1_000);
});

describe('the error bound', () => {
  const verdictIn = (run) => judgeRun(run, { properties: ['clock-sync/error-bound'] })[0];
  const links = (out: number, back: number) =>
    `0 ms link n2>n1 latency ${out} ms, link n1>n2 latency ${back} ms`;

  it('is half the round trip less the minimum delay, and is reached', () => {
    const run = play(200, 'nodes 2, minDelay 4 ms', links(26, 4));
    expect(clockNode.of(run.world.node('n2').state).samples).toMatchObject([
      { errorMicros: 11_000, offsetMicros: 11_000 },
    ]);
    expect(verdictIn(run)).toMatchObject({ holds: true });
  });

  it('is not guaranteed if a message takes less than the minimum delay', () => {
    const run = play(200, 'nodes 2, minDelay 4 ms', links(27, 3));
    expect(verdictIn(run)).toMatchObject({ holds: false, promised: false });
  });

  it.each([
    ['a wrong estimate with a generous bound', { offsetMicros: 30_000, errorMicros: 100_000 }],
    ['a bound that is too tight', { offsetMicros: 5_000, errorMicros: 1_000 }],
  ])('is violated by a server that reports %s', (_, claim) => {
    const mutant = mutantOf(clockSync, 'time', (node) =>
      note(node, 'sample', { peer: 'n1', delayMicros: 20_000, ...claim }),
    );
    expect(verdictIn(play(200, 'nodes 2', '', mutant))).toMatchObject({
      holds: false,
      promised: true,
    });
  });

  it.each(['cristian', 'ntp', 'berkeley'])('judges every %s estimate among duplicates', (name) => {
    const faults = 'duplication 0.4, loss 0.1, reordering 0.3, latency 1 ms to 19 ms';
    const script = '1 s crash n1\n1.1 s restart n1';
    const run = play(5_000, `nodes 3, algorithm ${name}, ${faults}`, script);
    const samples = [...run.records].flatMap(({ effects }) =>
      effects.filter(({ id }) => id === 'sample'),
    );
    expect(verdictIn(run).holds).toBe(true);
    expect(JSON.stringify(verdictIn(run))).toContain(`"${samples.length} estimates`);
  });

  it('times a duplicate from the sending of its original', () => {
    const script = `${links(2, 18)}
      119 ms duplicate n1>n2#1, drop n1>n2#1`;
    expect(verdictIn(play(200, 'nodes 2', script)).holds).toBe(true);
  });
});

describe.each(['cristian', 'ntp', 'berkeley'])('liveness under %s', (algorithm) => {
  const livenessOf = (protocol, script = '') =>
    verdictOf(
      play(5_000, `nodes 2, algorithm ${algorithm}`, script, protocol),
      'clock-sync/liveness',
    );

  it('holds although every later reply is slower than the first', () => {
    expect(livenessOf(clockSync, '200 ms distance n1 to n2 19 ms')).toBe(true);
  });

  it('is violated by a server that believes that it is measured but corrects nothing', () => {
    const mutant = mutantOf(clockSync, 'tick', (node) => {
      node.state.silentIntervals = 0;
      node.setTimer('tick', node.parameters.pollInterval);
    });
    expect(livenessOf(mutant)).toBe(false);
  });
});
