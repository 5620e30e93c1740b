import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import type { Run } from '../../../sim/run/run.ts';
import { randomRun, seedCount } from '../../testing/every-folder/folders.ts';
import { libraryRun, runOf, storyRun } from '../../testing/scenario-runs.ts';
import { groupNode } from '../algorithm/node.ts';
import { virtualSynchrony } from '../index.ts';

const play = (script: string): Run =>
  storyRun(
    virtualSynchrony,
    `# (ends 1.5 s)\nwith even\n20 ms c1 subscribe t to n2\n70 ms c1 subscribe t to n3\n${script}`,
  );
const seenBy = (run: Run, id: string): string =>
  groupNode
    .of(run.world.node(id).state)
    .topicHistory.map(({ label }) => label)
    .join(', ');

it('hands each server only the views and publications of its topics', () => {
  const run = libraryRun(virtualSynchrony, 'overlapping-groups');
  expect(seenBy(run, 'n1')).toBe(
    'news v1, news v2, news v3, news: rain, news v4, news: snow, news v5',
  );
  expect(seenBy(run, 'n2')).toMatch(/news: rain, sport: goal, news v4, sport v4$/);
  expect(seenBy(run, 'n4')).toBe('sport v1, sport v2, sport v3, sport: goal, sport v4');
});

it('ignores a repeated subscription, and the departure of a server that never subscribed', () => {
  expect(seenBy(play('150 ms c1 subscribe t to n3\n250 ms c1 unsubscribe t to n1'), 'n3')).toBe(
    't v2',
  );
});

it('completes a crashed publisher’s message without changing a topic that it was not in', () => {
  const run = play('120 ms c1 publish t=1 to n1\n135 ms drop data from n1 to n3\n145 ms crash n1');
  expect(seenBy(run, 'n3')).toBe('t v2, t: 1');
});

it('makes a restarted server subscribe again, and replays nothing to it', () => {
  const run = play(
    '150 ms crash n3, restart n3\n600 ms c1 publish t=1 to n1\n700 ms c1 subscribe t to n3\n800 ms c1 publish t=2 to n1',
  );
  expect(seenBy(run, 'n2')).toBe('t v1, t v2, t v3, t: 1, t v4, t: 2');
  expect(seenBy(run, 'n3')).toBe('t v4, t: 2');
});

it('keeps its guarantees with topics under random faults', () => {
  const protocol = { ...virtualSynchrony, manualOperations: ['put', 'get', 'leave()'] as const };
  const verdicts = Array.from(
    { length: Math.ceil(seedCount / 10) },
    (_, index) => index + 1,
  ).flatMap((seed) =>
    judgeRun(runOf(virtualSynchrony, randomRun(protocol, seed))).map((verdict) => ({
      ...verdict,
      seed,
    })),
  );
  expect(verdicts.filter(({ holds, promised }) => promised && holds === false)).toEqual([]);
  expect(verdicts.filter(({ status }) => status === 'holds').map(({ id }) => id)).toEqual(
    expect.arrayContaining(['virtual-synchrony/topic-order', 'virtual-synchrony/topic-synchrony']),
  );
});

it.each(['fifo', 'causal'])('refuses topics under %s order, except in revision 1', (order) => {
  const outcomesIn = (revision: number) =>
    play(
      `with order ${order}, revision ${revision}\n200 ms c1 publish t=1 to n1\n300 ms c1 put x=1 to n1`,
    ).operations.map(({ outcome }) => outcome);
  expect(outcomesIn(2)).toEqual(['fail', 'fail', 'fail', 'ok']);
  expect(outcomesIn(1)).toEqual(['ok', 'ok', 'ok', 'ok']);
});
