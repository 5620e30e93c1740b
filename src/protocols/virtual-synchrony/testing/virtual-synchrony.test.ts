import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import type { Run } from '../../../sim/run/run.ts';
import { describedIn, libraryRun, serversOf, storyRun } from '../../testing/scenario-runs.ts';
import { groupNode } from '../algorithm/node.ts';
import { virtualSynchrony } from '../index.ts';

const play = (script: string): Run =>
  storyRun(virtualSynchrony, `# (ends 2 s)\nwith even\n${script}`);
const valuesIn = (run: Run) => serversOf(run).map((id) => describedIn(run, id).value);
const stateOf = (run: Run, id: string) => groupNode.of(run.world.node(id).state);

it('does not acknowledge an isolated member’s write under uniform delivery', () => {
  const run = libraryRun(virtualSynchrony, 'not-paxos', { parameters: { uniform: true } });
  expect(run.operations[0]?.outcome).toBe('unknown');
  expect(run.broken).toEqual([]);
});

it.each([135, 155])('delivers an update once if the sequencer crashes at %i ms', (millis) => {
  const run = play(`120 ms c1 put x=1 to n2\n132 ms cut n1>n2\n${millis} ms crash n1`);
  for (const id of ['n2', 'n3'])
    expect(stateOf(run, id).replica).toEqual({ entries: [['x', '1']], applied: 1 });
});

it('discards a message whose predecessor no survivor received', () => {
  const run = play(
    '120 ms c1 put x=1 to n1\n135 ms drop data\n150 ms c1 put y=2 to n1\n180 ms crash n1',
  );
  expect(valuesIn(run).slice(1)).toEqual(['', '']);
  expect(stateOf(run, 'n2').view.members).toEqual(['n2', 'n3']);
});

it('readmits a quickly restarted member as the youngest, with the group’s state', () => {
  const run = play('120 ms c1 put x=1 to n1\n350 ms crash n1, restart n1');
  expect(stateOf(run, 'n1').view.members).toEqual(['n2', 'n3', 'n1']);
  expect(valuesIn(run)).toEqual(['x=1', 'x=1', 'x=1']);
});

it('falls back to the start of the view when all members restart', () => {
  const run = play('120 ms c1 put x=1 to n1\n350 ms crash all, restart all\n1 s c1 put y=2 to n2');
  expect(valuesIn(run)).toEqual(['y=2', 'y=2', 'y=2']);
  expect(run.broken.map(({ monitor }) => monitor.id)).toEqual([
    'virtual-synchrony/uniformity',
    'virtual-synchrony/durability',
  ]);
});

it('violates uniform delivery, without a guarantee, when a view has no survivor', () => {
  const run = play(`with uniform on
    120 ms c1 put x=1 to n2
    300 ms pause n3, crash n1
    310 ms restart n1
    320 ms crash n2
    330 ms restart n2
    1 s resume n3`);
  expect(judgeRun(run, { properties: ['virtual-synchrony/uniformity'] })).toMatchObject([
    { holds: false, promised: false, assumption: expect.stringContaining('restarted') },
  ]);
});

it('reports a message that a member delivers in two views', () => {
  const run = play(`without flush-before-view
    120 ms c1 put x=1 to n2
    145 ms drop data from n1 to n2, crash n1`);
  expect(judgeRun(run, { properties: ['virtual-synchrony/fifo-order'] })).toMatchObject([
    { holds: false, sentence: 'n3 delivered x=1 twice.' },
  ]);
});

it('keeps one member when all ask to leave', () => {
  const run = play('120 ms c1 leave to n1, c2 leave to n2, c3 leave to n3');
  expect(stateOf(run, 'n1').view).toMatchObject({ id: 2, members: ['n1'] });
});

it('admits a joiner when the only member has not heard of its own view', () => {
  const run = storyRun(
    virtualSynchrony,
    `# (ends 2 s)
with nodes 3
0 ms partition n1
300 ms c1 leave to n2
440 ms partition n3
520 ms c1 leave to n3
530 ms partition n1
620 ms c1 join to n2
640 ms partition n3, c1 leave to n1, heal, fire tick of n1
650 ms fire tick of n3
660 ms drop install from n3 to n1`,
  );
  expect(stateOf(run, 'n2').view.members).toEqual(['n2']);
});

it('readmits an isolated member after the rest of its view has been replaced', () => {
  const run = play(`with nodes 5, founders 3
0 ms isolate n1
500 ms c1 join to n4, c2 join to n5
700 ms c1 leave to n2, c2 leave to n3
1 s crash n2 n3
1.2 s heal`);
  expect(stateOf(run, 'n1').view.members).toEqual(['n4', 'n5', 'n1']);
});

it('completes a flush without a member that sends heartbeats but cannot hear the coordinator', () => {
  const run = play('with nodes 5\n100 ms cut n1>n3, crash n5\n600 ms c1 put x=1 to n2');
  expect(describedIn(run, 'n4').value).toBe('x=1');
});

it('does not time out the only member that still has the group’s state', () => {
  const run = play(
    '120 ms c1 put x=1 to n1\n350 ms crash n1 n2, restart n1 n2, cut n1>n3\n1.2 s heal',
  );
  expect(valuesIn(run)).toEqual(['x=1', 'x=1', 'x=1']);
});

describe.each(['fifo', 'causal', 'total'])('under %s order', (order) => {
  it('delivers and forgets messages despite a cut link between two younger members', () => {
    const run = play(`with order ${order}\n100 ms cut n2<>n3\n120 ms c1 put x=1 to n2`);
    expect(valuesIn(run)).toEqual(['x=1', 'x=1', 'x=1']);
    expect(stateOf(run, 'n3').inbox.unstable).toEqual([]);
  });

  it.each([
    ['the only receiver crashes before it reports', '505 ms crash n3', ''],
    ['the only receiver crashes after it reports', '525 ms crash n3', 'x=1'],
    ['the coordinator crashes before it proposes', '515 ms crash n2', 'x=1'],
    ['the coordinator crashes after it proposes', '535 ms crash n2', 'x=1'],
  ])('agrees on a crashed sender’s message if %s', (_, secondFailure, value) => {
    const run = play(`with nodes 5, order ${order}
120 ms c1 put x=1 to n1
125 ms cut n1>n2 n1>n4 n1>n5
145 ms crash n1
${secondFailure}`);
    expect(valuesIn(run).slice(3)).toEqual([value, value]);
    expect(stateOf(run, 'n5').view.members).toHaveLength(3);
  });
});
