import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import type { Run } from '../../../sim/run/run.ts';
import { storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { multiRaftNode } from '../algorithm/multi-raft.ts';
import { multiRaft } from '../index.ts';

const run = (script: string) => storyRun(multiRaft, `# Test (ends 3 s)\nwith even\n${script}`);
const serverOf = ({ world }: Run, id: string) => multiRaftNode.of(world.node(id).state);
const contents = (result: Run, id: string) =>
  [...serverOf(result, id).shards].map(([group, { store }]) =>
    [group, ...store.values.values()].join(' '),
  );

it('holds elections only in the three of fifteen groups that a crashed server led', () => {
  const result = run('with groups 15\n300 ms crash n1');
  const leaders = ['n2', 'n3', 'n4', 'n5']
    .flatMap((id) => [...serverOf(result, id).rafts])
    .filter(([, { role }]) => role === 'leader');
  expect(leaders).toHaveLength(15);
  expect(
    leaders
      .filter(([, { currentTerm }]) => currentTerm > 1)
      .map(([group]) => group)
      .sort(),
  ).toEqual(['G1', 'G11', 'G6']);
});

it('lets a replica catch up through two splits that it missed', () => {
  const result = run(
    '100 ms crash n5\n200 ms c1 put t=1, c1 administer split t, c1 administer split x, c1 put x=2\n2 s restart n5',
  );
  expect(contents(result, 'n5')).toEqual(['G3', 'G3.1 1', 'G3.1.1 2']);
});

it('keeps ranges and data when every server restarts', () => {
  const result = run(
    '200 ms c1 append x=a, c1 administer split v, c1 append x=b\n1 s crash all\n1.1 s restart all',
  );
  expect(contents(result, 'n5')).toEqual(['G3', 'G3.1 a,b']);
});

it('treats a split at an existing boundary as already done', () => {
  const result = run('200 ms c1 administer split r');
  expect([result.operations[0]?.outcome, contents(result, 'n5')]).toEqual(['ok', ['G3']]);
});

it('does not split a range that holds a single hot key', () => {
  expect(serverOf(run('with splitAfter 2, c1 put on x every 200 ms'), 'n5').shards.size).toBe(1);
});

it('resolves split votes when a tick is almost as long as the election timeout', () => {
  const result = run(
    'with nodes 15, groups 1, heartbeatInterval 249 ms, latency 20 ms\n600 ms crash n1\n2 s c1 put x=1 to n2',
  );
  expect(result.operations[0]?.outcome).toBe('ok');
});

it('elects a leader and retries a request after the clocks jump back', () => {
  const result = run(
    'with nodes 3, groups 1, attempts 1, timeout 2 s\n650 ms crash n1, c1 put x=1 to n2\n670 ms jump n2 back by 60 s, jump n3 back by 60 s',
  );
  expect(result.operations[0]?.outcome).toBe('ok');
});

it('requires a leader only of groups in which a majority runs', () => {
  const isLive = (script: string) =>
    verdictOf(run(`with groups 1\n${script}`), 'multi-raft/liveness');
  const drops = Array.from({ length: 560 }, (_, step) => `${200 + 5 * step} ms drop raft`);
  expect(isLive(`200 ms crash n1\n${drops.join('\n')}`)).toBe(false);
  expect(isLive('200 ms crash n1 n2')).toBe(true);
});

it('does not accept a running server as the leader of a group that it no longer leads', () => {
  const result = storyRun(
    multiRaft,
    `# Test (ends 1025 ms)
with even, nodes 3, groups 1
200 ms c1 administer split m
1 s crash n2, wipe n2
1005 ms restart n2`,
  );
  const replicas = ['n1', 'n2', 'n3'].map((id) => serverOf(result, id).rafts.get('G1.1'));
  expect(replicas.map((each) => each?.leaderId)).toEqual(['n2', undefined, 'n2']);
  expect(judgeRun(result, { properties: ['multi-raft/liveness'] })).toMatchObject([
    { status: 'undecided' },
  ]);
});
