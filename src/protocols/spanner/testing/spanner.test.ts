import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { describedIn, libraryRun, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { spanner } from '../index.ts';

const play = (settings: string, script: string) =>
  storyRun(spanner, `# (ends 1.5 s)\nwith textbook, ${settings}\n${script}`);

const strictVerdict = (run) => judgeRun(run, { properties: ['spanner/strict-serializability'] })[0];

it.each([
  ['transaction a=1 b=1 c=1 d=1', 3 * 3],
  ['put b=1', 3],
  ['put a=1', 0],
  ['add b 1', 5],
  ['getAll a | b | c', 2 * 2],
])('%s at n1 takes %i messages between servers', (operation, count) => {
  const { operations, records } = play('nodes 5', `100 ms c1 ${operation} to n1`);
  const sent = [...records].flatMap((record) => record.sent);
  expect(operations[0].outcome).toBe('ok');
  expect(sent.filter(({ from, to }) => from !== 'c1' && to !== 'c1')).toHaveLength(count);
});

it.each([
  [4, 3, 8_001],
  [4, 11, 11_000],
  [20, 1, 40_001],
])('commits in max(2ε, P) with ε = %i ms and P = %i ms', (epsilon, disk, micros) => {
  const run = play(`epsilon ${epsilon} ms, disks ${disk} ms`, '100 ms c1 put a=1 to n1');
  expect(run.operations[0].completedAtMicros).toBe(120_000 + micros);
});

it.each([250, 301, 1_100])(
  'reads an idle shard at %i ms without waiting for the disk',
  (millis) => {
    const run = play('latency 1 ms, disks 20 ms', `${millis} ms c1 getAll a | b to n1`);
    expect(run.operations[0].completedAtMicros).toBe((millis + 4) * 1_000);
  },
);

it.each([
  ['within the reservation', 20],
  ['beyond the reservation', 900],
])('prepares above a read that it served %s before a restart', (_, aheadMillis) => {
  const run = play(
    'seed 1',
    `0 ms jump n3 by ${aheadMillis} ms, jump n1 back by 20 ms, link n3>n1 latency 300 ms
    100 ms c2 getAll a | b to n3
    115 ms c1 transaction a=1 b=1 to n1
    132 ms crash n2, restart n2`,
  );
  const commit = describedIn(run, 'n1').fields.find(({ name }) => name === 'commit timestamp');
  expect(Number(commit.value)).toBeGreaterThan(130 + aheadMillis);
  expect(verdictOf(run, 'spanner/serializability')).not.toBe(false);
});

it('has a safe time just below a prepared write, and otherwise at the end of its reservation', () => {
  const fieldsAfter = (script: string) =>
    Object.fromEntries(
      describedIn(play('disk n2 {"last": 90}', script), 'n2').fields.map(({ name, value }) => [
        name,
        value,
      ]),
    );
  expect(fieldsAfter('100 ms c1 put b=1 to n1\n125 ms crash n1')['safe time']).toBe('90');
  const idle = fieldsAfter('100 ms c1 put b=1 to n1');
  expect([idle['safe time'], idle['reserved until']]).toEqual(['1760', '1760']);
});

it('checks transactions of one key for linearizability', () => {
  const run = play('seed 1', '10 ms c1 transaction a=1\n300 ms c1 get a');
  expect(verdictOf(run, 'linearizable')).toBe(true);
});

it('keeps waiting after a restart during the commit wait', () => {
  const run = play(
    'epsilon 200 ms',
    '100 ms c1 put b=1 to n1\n140 ms crash n1, restart n1\n150 ms c2 get b to n2',
  );
  expect(run.operations[1].result).toEqual({ kind: 'value', value: '1' });
  expect(run.operations[1].completedAtMicros).toBeGreaterThan(510_000);
});

it('keeps an acknowledged write if the coordinator restarts just after replying', () => {
  const run = play(
    'seed 1',
    '100 ms c1 put a=1 to n1\n165 ms crash n1, restart n1, c1 get a to n2',
  );
  expect(run.operations[1].result).toEqual({ kind: 'value', value: '1' });
  expect(verdictOf(run, 'no-lost-writes')).toBe(true);
});

it('applies an increment once although every message is duplicated', () => {
  const run = play('duplication 1', '100 ms c1 add a 1 to n2\n900 ms c1 get a to n3');
  expect(run.operations[1].result).toEqual({ kind: 'value', value: '1' });
});

it('aborts a transaction whose shard is down, and frees the other key', () => {
  const run = play(
    'abortTimeout 300 ms',
    '0 ms crash n2\n100 ms c1 transaction a=1 b=1 to n1\n600 ms c1 put a=2 to n1',
  );
  expect(run.operations.map(({ outcome }) => outcome)).toEqual(['fail', 'ok']);
});

it('ignores a late copy of a failed request after a restart', () => {
  const run = play(
    'abortTimeout 200 ms',
    `0 ms crash n2
    100 ms c1 put b=1 to n1
    105 ms duplicate request
    106 ms delay c1>n1#1 by 700 ms
    600 ms crash n1, restart n1, restart n2
    1200 ms c2 get b to n3`,
  );
  expect(run.operations.map(({ outcome }) => outcome)).toEqual(['fail', 'ok']);
  expect(run.operations[1].result).toEqual({ kind: 'value', value: null });
});

it('finds a stale read that is serializable, and that the linearizability checker finds too', () => {
  const run = libraryRun(spanner, 'no-commit-wait');
  const verdicts = ['spanner/strict-serializability', 'spanner/serializability', 'linearizable'];
  expect(verdicts.map((id) => verdictOf(run, id))).toEqual([false, true, false]);
  expect(run.broken[0].violation.sentence).toContain('c1#2 began after c1#1 had completed');
});

it('guarantees strict serializability with clock errors up to ε, and not beyond', () => {
  const withError = (millis: number) =>
    strictVerdict(
      play(
        'latency 1 ms',
        `0 ms jump n2 back by ${millis} ms\n100 ms c1 put a=1 to n1\n143 ms c1 get a to n2`,
      ),
    );
  expect(withError(20)).toMatchObject({ status: 'holds', promised: true });
  expect(withError(50)).toMatchObject({ status: 'violated', promised: false });
});

it.each([
  ['TT.now().latest', '', 207],
  ['a participant’s prepare timestamp', ', disk n2 {"last": 208}', 209],
  ['one more than the coordinator’s last timestamp', ', disk n1 {"last": 210}', 211],
])('commits at %s if that is highest, and answers once it is past', (_, disk, timestamp) => {
  const run = play(`epsilons 7 2, latency 1 ms${disk}`, '199 ms c1 transaction a=1 b=1 to n1');
  expect(describedIn(run, 'n1').fields).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ name: 'commit timestamp', value: `${timestamp}` }),
      expect.objectContaining({ name: 'commit wait until', value: `${timestamp + 7}` }),
    ]),
  );
  expect(run.operations[0].completedAtMicros).toBe((timestamp + 7 + 1) * 1_000 + 1);
});

it('holds each clock to its own ε', () => {
  const withEpsilon = (millis: number) =>
    strictVerdict(
      play(
        `latency 1 ms, epsilons 60 ${millis}`,
        '0 ms jump n1 by 60 ms, jump n2 back by 50 ms\n100 ms c1 put a=1 to n1\n223 ms c1 get a to n2',
      ),
    );
  expect(withEpsilon(50)).toMatchObject({ status: 'holds', promised: true });
  expect(withEpsilon(5)).toMatchObject({ status: 'violated', promised: false });
});

it('increments the newest version of an initial state, in whichever order they are written', () => {
  const run = play(
    'disk n1 {"versions": ["a=7@20", "a = 5 at 10"]}',
    '100 ms c1 add a 1 to n2\n400 ms c1 get a to n3',
  );
  expect(run.operations[1].result).toEqual({ kind: 'value', value: '8' });
  expect(strictVerdict(run)).toMatchObject({ status: 'holds' });
});

it.each([
  ['epsilons 7 201', 'up to 200'],
  ['disk n1 {"versions": ["a=5"]}', 'a write and its timestamp'],
  ['disk n1 {"versions": ["b=5 at 10"]}', 'n2 has b'],
  ['disk n1 {"versions": ["a=5 at 10", "a=6 at 10"]}', 'different timestamps'],
  ['disk n1 {"last": 99999999999}', 'no later than'],
  ['disk n1 {"prepared": 3}', 'lastTimestamp'],
])('refuses %s', (settings, message) => {
  expect(() => play(settings, '')).toThrow(message);
});
