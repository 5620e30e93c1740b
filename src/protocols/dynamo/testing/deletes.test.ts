import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import { dynamo } from '../index.ts';

const play = (settings: string, ...lines: string[]) =>
  storyRun(dynamo, ['# A delete (ends 4 s)', 'on dynamo', `with ${settings}`, ...lines].join('\n'));
const judge = (settings: string, ...lines: string[]) =>
  judgeRun(play(settings, ...lines), { properties: ['no-lost-writes'] })[0];

const WRITE = '100 ms c1 put x=1 to n1';
const DELETE = '300 ms c1 delete x to n1';

describe.each([3, 5, 7])('Durability with %i servers', (nodes) => {
  const { state } = play(`nodes ${nodes}`, WRITE).world.node('n1');
  const replicas = dynamo.replicasOfKey(state, 'x');
  const isolated = replicas.findLast((id) => id !== 'n1');
  const missed = [WRITE, `200 ms isolate ${isolated}`, DELETE, '1.3 s heal'];

  it('is violated, but not guaranteed, once an expired delete is undone', () => {
    expect(judge(`nodes ${nodes}, tombstoneGrace 300 ms`, ...missed)).toMatchObject({
      holds: false,
      promised: false,
    });
  });

  it('is not guaranteed when a clock jumps past the grace period', () => {
    const jumps = replicas.map((id) => `500 ms jump ${id} by 20 s`);
    expect(judge(`nodes ${nodes}`, ...missed.toSpliced(3, 0, ...jumps)).promised).toBe(false);
  });

  it('holds and is guaranteed within the grace period', () => {
    expect(judge(`nodes ${nodes}`, ...missed)).toMatchObject({ holds: true, promised: true });
  });

  it('holds when every replica has forgotten the key', () => {
    expect(judge(`nodes ${nodes}, tombstoneGrace 300 ms`, WRITE, DELETE).holds).toBe(true);
  });
});

it('counts a hinted tombstone while every replica still has the value', () => {
  const split = '200 ms partition n1 n2 n3 | n4 n5 c1 c2 c3';
  const verdict = judge('nodes 5', WRITE, split, '300 ms c1 delete x to n4');
  expect(verdict).toMatchObject({ holds: true, evidence: { count: 2 } });
});
