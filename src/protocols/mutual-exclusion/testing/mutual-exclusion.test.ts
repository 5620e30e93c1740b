import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import type { Run } from '../../../sim/run/run.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { MAX_SERVERS, votingSet } from '../algorithm/maekawa.ts';
import { mutexNode } from '../algorithm/node.ts';
import { mutualExclusion } from '../index.ts';
import { ALGORITHM_NAMES } from '../paper.ts';

const play = (settings: string, script: string, ends = '1 s') =>
  storyRun(mutualExclusion, `# (ends ${ends})\nwith textbook, ${settings}\n${script}`);

const stepsWith = (run: Run, id: string) =>
  [...run.records].filter(({ effects }) => effects.some((effect) => effect.id === id));
const messageCount = (run: Run) =>
  [...run.records].flatMap(({ sent }) => sent).filter(({ from, to }) => !/c/.test(from + to))
    .length;
const serverNames = (count: number) => Array.from({ length: count }, (_, index) => `n${index + 1}`);
const allRequest = (count: number) =>
  serverNames(count)
    .map((id, index) => `0 ms c${index + 1} lock to ${id}`)
    .join('\n');

describe('the number of messages', () => {
  it.each([
    ['central', 7, 3],
    ['lamport', 7, 3 * 6],
    ['ricart-agrawala', 7, 2 * 6],
    ['maekawa', 7, 3 * 2],
    ['maekawa', 13, 3 * 3],
  ])('for one entry with %s and %i servers is %i', (algorithm, nodes, count) => {
    const run = play(`algorithm ${algorithm}, nodes ${nodes}`, '0 ms c1 lock to n2');
    expect([stepsWith(run, 'exit').length, messageCount(run)]).toEqual([1, count]);
  });

  it.each([
    ['lamport', 3],
    ['ricart-agrawala', 2],
  ])('per entry with %s is %i(n − 1) under contention too', (algorithm, factor) => {
    expect(messageCount(play(`algorithm ${algorithm}, nodes 5`, allRequest(5)))).toBe(
      5 * factor * 4,
    );
  });
});

it.each([
  ['central', 'n3', 2],
  ['ring', 'n3', 1],
  ['lamport', 'n3', 1],
  ['ricart-agrawala', 'n3', 1],
  ['maekawa', 'n4', 2],
])('%s passes the lock to %s in %i message delays', (algorithm, next, delays) => {
  const run = play(
    `algorithm ${algorithm}, nodes 7`,
    `0 ms c1 lock to n2\n15 ms c2 lock to ${next}`,
  );
  const [exit] = stepsWith(run, 'exit');
  const [, entry] = stepsWith(run, 'enter');
  expect([entry.node, entry.atMicros - exit.atMicros]).toEqual([next, delays * 10_000]);
});

it('has voting sets of equal size that intersect, for every cluster size', () => {
  for (let count = 2; count <= MAX_SERVERS; count++) {
    const servers = serverNames(count);
    const sets = servers.map(
      (id) =>
        new Set(
          votingSet({ self: { id, peers: servers.filter((peer) => peer !== id) }, voters: null }),
        ),
    );
    expect(sets.every(({ size }) => size === (count <= 3 ? 2 : count <= 7 ? 3 : 4))).toBe(true);
    expect(sets.every((one) => sets.every((other) => [...one].some((id) => other.has(id))))).toBe(
      true,
    );
  }
});

describe.each(Object.keys(ALGORITHM_NAMES))('the algorithm %s', (algorithm) => {
  it.each([2, 5, 13])('serves all of %i servers that request together', (nodes) => {
    const settings = `algorithm ${algorithm}, nodes ${nodes}, latency 1 ms to 20 ms`;
    const run = play(settings, allRequest(nodes), '2 s');
    expect(run.operations.map(({ outcome }) => outcome)).toEqual(Array(nodes).fill('ok'));
    expect(verdictOf(run, 'mutual-exclusion/safety')).toBe(true);
  });

  it('gives each client of one server its own turn', () => {
    const run = play(`algorithm ${algorithm}`, '0 ms c1 lock to n1, c2 lock to n1');
    expect(stepsWith(run, 'enter').map(({ node }) => node)).toEqual(['n1', 'n1']);
  });

  it('serves a request after a partition has healed', () => {
    const script = '0 ms partition n1 n2 | n3, c1 lock to n3\n500 ms heal';
    const run = play(`algorithm ${algorithm}, reliableChannels on`, script);
    expect(run.operations[0].completedAtMicros).toBeGreaterThan(500_000);
    expect(run.operations[0].outcome).toBe('ok');
  });

  it('reports a wait after a crash as a violation that was not guaranteed', () => {
    const run = play(`algorithm ${algorithm}`, '0 ms crash n1, c1 lock to n3', '3 s');
    expect(judgeRun(run, { properties: ['mutual-exclusion/liveness'] })).toMatchObject([
      { holds: false, promised: false },
    ]);
  });
});

describe('a request that arrives late', () => {
  const orderingOf = (algorithm: string, first: string, second: string) => {
    const script = `0 ms link n2>n1 latency 60 ms, c1 ${first} to n2
      5 ms c2 ${second} to n2
      35 ms c3 lock to n3`;
    return verdictOf(play(`algorithm ${algorithm}`, script), 'mutual-exclusion/ordering');
  };

  it('violates ordering at a central server only if a message followed it', () => {
    expect(orderingOf('central', 'lock', 'notify')).toBe(false);
    expect(orderingOf('central', 'notify', 'lock')).toBe(true);
  });

  it.each(['lamport', 'ricart-agrawala'])('keeps its place with %s', (algorithm) => {
    expect(orderingOf(algorithm, 'lock', 'notify')).toBe(true);
  });
});

describe('ordering through a client', () => {
  const verdictAfter = (script: string, protocol = mutualExclusion) =>
    judgeRun(
      storyRun(
        protocol,
        `# (ends 1 s)
        with textbook, algorithm ricart-agrawala, disk n2 {"clock": 40}
        0 ms link n2>n3 latency 100 ms
        ${script}`,
      ),
      { properties: ['mutual-exclusion/ordering'] },
    )[0];

  it('is violated, but not guaranteed, if a client hears of one request and makes another', () => {
    expect(
      verdictAfter('0 ms c1 lock to n2\n5 ms c2 notify to n2\n30 ms c2 lock to n3'),
    ).toMatchObject({
      holds: false,
      promised: false,
      sentence: expect.stringContaining('anomalous behaviour'),
    });
  });

  it.each([
    ['another client asks', '0 ms c1 lock to n2\n5 ms c2 notify to n2\n30 ms c3 lock to n3'],
    ['the reply left earlier', '0 ms c2 notify to n2\n1 ms c1 lock to n2\n30 ms c2 lock to n3'],
  ])('holds for concurrent requests, where %s', (_, script) => {
    expect(verdictAfter(script)).toMatchObject({ holds: true });
  });

  it('does not excuse a request that overtakes one that its server has heard of', () => {
    const forgetsClock = mutantOf(mutualExclusion, 'request', (node, _event, handle) => {
      if (node.id === 'n3') node.state.clock = 0;
      handle();
    });
    const script =
      '0 ms c1 lock to n2\n5 ms c2 notify to n2\n11 ms c3 notify to n1\n30 ms c2 lock to n3';
    expect(verdictAfter(script, forgetsClock)).toMatchObject({ holds: false, promised: true });
  });
});

describe('the token', () => {
  it('passes idle servers without delay, and each holder keeps it for its own hold time', () => {
    const run = play(
      'algorithm ring, nodes 5, latency 8 ms, disk n3 {"holdMillis": 5}',
      '0 ms c1 lock to n3, c2 lock to n5',
    );
    const entries = stepsWith(run, 'enter').map(({ atMicros, node }) => [
      node,
      Math.round(atMicros / 1_000),
    ]);
    expect(entries).toEqual([
      ['n3', 2 * 8],
      ['n5', 2 * 8 + 5 + 2 * 8],
    ]);
  });

  it('makes about one circuit per millisecond on links with almost no latency', () => {
    const run = play('algorithm ring, latency 1 µs', '', '100 ms');
    expect(messageCount(run) / 3).toBeCloseTo(100, -1);
  });
});

describe('given voting sets', () => {
  const withSets = (...sets: string[]) =>
    [
      `algorithm maekawa, nodes ${sets.length}`,
      ...sets.map((set, index) => `disk n${index + 1} {"votingSet": "${set}"}`),
    ].join(', ');
  const GRID = withSets('n1 n2 n3', 'n1 n2 n4', 'n1 n3 n4', 'n2 n3 n4');

  it.each([
    ['a grid', GRID],
    ['one voter', withSets('n1', 'n1', 'n1', 'n1')],
    ['sets without their owners', withSets('n2 n3', 'n3 n4', 'n2 n4', 'n2 n3')],
  ])('serve every request under contention: %s', (_, settings) => {
    const script = `${allRequest(4)}\n${allRequest(4).replace(/c(\d)/g, (_, n) => `c${Number(n) + 4}`)}`;
    for (let seed = 1; seed <= 10; seed++) {
      const run = play(
        `${settings}, seed ${seed}, holdTime 2 ms, latency 1 ms to 20 ms`,
        script,
        '2 s',
      );
      expect(run.operations.map(({ outcome }) => outcome)).toEqual(Array(8).fill('ok'));
      expect(verdictOf(run, 'mutual-exclusion/safety')).toBe(true);
    }
  });

  it('admit two holders if they do not intersect, which is not guaranteed', () => {
    const run = play(
      withSets('n1 n2', 'n2 n3', 'n3 n4', 'n4 n1'),
      '0 ms c1 lock to n1, c2 lock to n3',
    );
    expect(judgeRun(run, { properties: ['mutual-exclusion/safety'] })).toMatchObject([
      { holds: false, promised: false, sentence: expect.stringContaining('do not intersect') },
    ]);
  });

  it('survive a restart', () => {
    const run = play(GRID, '1 ms crash n4\n2 ms restart n4');
    expect(votingSet(mutexNode.of(run.world.node('n4').state))).toEqual(['n2', 'n3', 'n4']);
  });
});

it('ignores an INQUIRE that crosses its RELEASE, although it has requested again', () => {
  const script = `0 ms c1 lock to n1, c2 lock to n1
    55 ms c3 lock to n3`;
  const sets = 'disk n1 {"quorum": "n2 n4", "clock": 40}, disk n3 {"quorum": "n2"}';
  const run = play(`algorithm maekawa, nodes 4, ${sets}`, script);
  const inquiry = [...run.records].find(({ message }) => message?.message.type === 'inquire');
  expect(mutexNode.of(inquiry.after)).toMatchObject({ role: 'wanted', inquiries: [] });
  expect(stepsWith(run, 'enter').map(({ node }) => node)).toEqual(['n1', 'n3', 'n1']);
  expect(verdictOf(run, 'mutual-exclusion/safety')).toBe(true);
});

it.each([
  ['central', 'n1', false],
  ['central', 'n3', 'partly'],
  ['ring', 'n3', false],
  ['lamport', 'n3', false],
  ['ricart-agrawala', 'n3', false],
  ['maekawa', 'n3', 'partly'],
])('says whether %s can grant the lock without %s', (algorithm, crashed, able) => {
  const live = serverNames(3).filter((id) => id !== crashed);
  const run = play(`algorithm ${algorithm}`, `0 ms crash ${crashed}\n1 ms c1 lock to ${live[0]}`);
  const states = live.map((id) => run.world.node(id).state);
  expect(mutualExclusion.describePart(2, 3, states).able).toBe(able);
  expect(run.operations[0].outcome === 'ok').toBe(able !== false);
});

it.each([
  ['{"clock": 9007199254740991}', 'at most 1000000'],
  ['{"holdMillis": 51}', 'Set holdTime to the longest'],
  ['{"votingSet": "n1 n9"}', 'one of n1, n2, n3'],
  ['{"votingSet": ["n1", "n1"]}', 'different servers'],
  ['{"votingSet": []}', 'one or more'],
])('refuses the initial state %s', (disk, message) => {
  expect(() => play(`disk n1 ${disk}`, '')).toThrow(message);
});
