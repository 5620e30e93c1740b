import { expect, it } from 'vitest';
import { judgeRun } from '../../../check/run/judge-run.ts';
import { DrivenNode } from '../../../kit/testing/driven-node.ts';
import { describedIn, storyRun, verdictOf } from '../../testing/scenario-runs.ts';
import { brachaNode } from '../algorithm/node.ts';
import { brachaBroadcast } from '../index.ts';
import { conformance } from './conformance.testing.ts';

const receiver = (nodes = 4, durable: unknown = null) =>
  new DrivenNode(brachaBroadcast, brachaNode, { nodes, durable });
const message = (type: 'initial' | 'echo' | 'ready', value = 'x') => ({
  type,
  value,
  sender: 'n2',
  sequence: 1,
});

it('echoes only the sender’s first value, even after a restart', () => {
  const node = receiver();
  expect(node.deliver('n3', message('initial', 'z')).sent).toEqual([]);
  expect(node.deliver('n2', message('initial')).message('echo')?.value).toBe('x');
  expect(receiver(4, node.disk).deliver('n2', message('initial', 'y')).sent).toEqual([]);
});

it('needs ECHOs from four distinct servers out of five', () => {
  const node = receiver(5);
  for (const from of ['n2', 'n3', 'n4', 'n4'])
    expect(node.deliver(from, message('echo')).sent).toEqual([]);
  expect(node.deliver('n5', message('echo')).sentTo('ready')).toHaveLength(4);
});

it('amplifies at f + 1 READYs and delivers once at 2f + 1, including its own', () => {
  const node = receiver(7);
  const steps = ['n2', 'n3', 'n4', 'n5', 'n6'].map((from) => [
    node.deliver(from, message('ready')).sent.length,
    node.readonlyState.delivered.length,
  ]);
  expect(steps).toEqual([
    [0, 0],
    [0, 0],
    [6, 0],
    [0, 1],
    [0, 1],
  ]);
});

it('delivers to a server that missed the broadcast, after the sender has crashed', () => {
  const run = storyRun(
    brachaBroadcast,
    `# (ends 1 s)
with nodes 4
0 ms    crash n4, c1 broadcast x to n1
100 ms  crash n1, restart n4`,
  );
  expect(describedIn(run, 'n4').value).toBe('delivered x');
});

it('answers a retry after a lost reply without broadcasting again', () => {
  const run = storyRun(
    brachaBroadcast,
    `# (ends 3 s)
with nodes 4, attempts 6, timeout 100 ms
0 ms  isolate c1 from n2 n3 n4, drop reply, c1 broadcast x to n1`,
  );
  expect(run.operations[0]?.outcome).toBe('ok');
  expect(brachaNode.of(run.world.node('n1').state).delivered.length).toBe(1);
});

it('reports a violation of totality although a server stays down', () => {
  const run = storyRun(
    brachaBroadcast,
    `# (ends 150 ms)
with nodes 7
without bracha-broadcast/amplify
0 ms  crash n7, byzantine n1 as liar to n6, c1 broadcast x to n1`,
  );
  expect(verdictOf(run, 'bracha-broadcast/totality')).toBe(false);
});

it('does not let totality hold if retransmissions to one receiver stop', () => {
  const run = conformance.witnesses!['bracha-broadcast/timely-totality']!(brachaBroadcast);
  expect(run.operations[0]?.outcome).toBe('ok');
  expect(Object.fromEntries(judgeRun(run).map(({ id, status }) => [id, status]))).toMatchObject({
    'bracha-broadcast/validity': 'holds',
    'bracha-broadcast/totality': 'undecided',
    'bracha-broadcast/timely-totality': 'violated',
  });
});

it.each([
  ['', 2],
  ['100 ms  restart n4', 3],
])('owes a delivery from a crashed server only once it restarts: %s', (restart, count) => {
  const story = `# (ends 1 s)\nwith nodes 4\n0 ms  crash n4, c1 broadcast x to n1\n${restart}`;
  const properties = ['bracha-broadcast/totality'];
  expect(judgeRun(storyRun(brachaBroadcast, story), { properties })).toMatchObject([
    { status: 'holds', evidence: { count } },
  ]);
});

it('reports a stalled broadcast although its client has moved on', () => {
  const drops = Array.from(
    { length: 30 },
    (_, index) => `${50 * index + 40} ms  drop probe from n1`,
  );
  const run = storyRun(
    brachaBroadcast,
    `# (ends 1.5 s)
with nodes 4, latency 1 ms, probeInterval 50 ms, timeout 100 ms
0 ms  drop initial, c1 broadcast x to n1, c1 broadcast y to n1
${drops.join('\n')}`,
  );
  expect(run.operations[1]?.outcome).toBe('ok');
  expect(verdictOf(run, 'bracha-broadcast/validity')).toBe(false);
});
